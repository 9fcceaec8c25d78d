/** What a library that was written for real machines asks of the one that it runs on. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.hosting;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
