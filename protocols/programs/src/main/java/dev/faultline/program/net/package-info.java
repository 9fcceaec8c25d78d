/**
 * TCP and name resolution beneath the JDK's native methods, so that its own sockets and channels
 * run unchanged.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.net;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
