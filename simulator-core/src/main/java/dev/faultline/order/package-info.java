/** What an operator asks of a running system, and the program that sees to it. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.order;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
