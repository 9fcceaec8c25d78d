/** Searches the scenario library by names, descriptions and the terms of the field. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.scenario.search;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
