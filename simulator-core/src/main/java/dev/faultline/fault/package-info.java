/** Faults as data: actions, rules that draw them, and the injector that carries them out. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.fault;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
