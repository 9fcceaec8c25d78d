/**
 * Choreographed sagas: each service publishes events, consumes those of the others, and follows the
 * workflow without an orchestrator (Richardson, "Microservices Patterns", 2018, section 4.2.1).
 * Events go through a transactional outbox (section 3.3.7), and a broker delivers them at least
 * once (section 3.3.6).
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.choreography;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
