/** Fault descriptors: how each kind of fault is parsed, generated, weakened and budgeted. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.scenario.fault;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
