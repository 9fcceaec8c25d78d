/**
 * Sagas that nobody orchestrates: each service tells what it did, hears what the others did, and
 * follows the plan on its own (Richardson, "Microservices Patterns", 2018, section 4.2.1). What it
 * tells is in an outbox that is a part of its own records (section 3.3.7), and a broker delivers it
 * at least once (section 3.3.6).
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.choreography;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
