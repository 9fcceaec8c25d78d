/** The protocol {@code program}: nodes that stand for processes in a worker JVM. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
