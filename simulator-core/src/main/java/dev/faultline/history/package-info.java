/** What clients asked for and what they saw: operations, outcomes, histories. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.history;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
