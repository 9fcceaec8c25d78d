/** What a person looks at. Reads results, never runs anything. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.reports;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
