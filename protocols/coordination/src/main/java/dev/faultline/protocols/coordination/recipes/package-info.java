/** Client-side recipes on entries and watches: locks, elections, barriers and group membership. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.coordination.recipes;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
