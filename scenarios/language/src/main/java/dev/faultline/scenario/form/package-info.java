/** Forms: how kinds of values are read from a scenario, written into one, and described. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.scenario.form;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
