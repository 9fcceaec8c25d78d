/** Formats the results of campaigns for CI servers: JUnit XML and GitHub Actions. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign.publish;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
