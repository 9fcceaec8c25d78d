/** The kinds of fault: how each is written, drawn, made milder, and what it takes. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.scenario.fault;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
