/** Admin commands, such as membership changes, and the interface of the node that executes them. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.order;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
