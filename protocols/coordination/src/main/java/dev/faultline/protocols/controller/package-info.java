/** Central management: an elected controller gives orders to a fleet, which goes by epochs. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.controller;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
