/** What several stand-ins need: their arguments, their libraries and a durable log. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.standin.support;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
