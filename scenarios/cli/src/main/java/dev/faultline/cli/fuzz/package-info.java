/** What {@code fuzz} writes and tells: folders of failures, the summary of a campaign. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli.fuzz;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
