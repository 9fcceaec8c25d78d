/** Faults as data: actions, the rules that generate them, and the injector that applies them. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.fault;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
