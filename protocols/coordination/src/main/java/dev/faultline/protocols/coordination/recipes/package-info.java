/** What clients build from entries and watches: locks and elections, barriers, groups. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.coordination.recipes;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
