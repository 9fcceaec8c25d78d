/** Finds the revision of a repository that first shows a failure. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.bisect;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
