/**
 * What all file descriptors share: reading, writing and polling; and pipes and the standard
 * streams.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.io;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
