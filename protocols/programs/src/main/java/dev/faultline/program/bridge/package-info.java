/**
 * The classes that are added to {@code java.base} in a worker JVM, so that rewritten code can call
 * them. The JVM calls some of their methods while it boots, so they have no static initializers,
 * lambdas or string concatenation.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.bridge;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
