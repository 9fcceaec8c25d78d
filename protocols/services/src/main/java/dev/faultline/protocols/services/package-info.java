/**
 * Microservices in containers: the messages, facts and API objects that applications, the
 * orchestrator and monitoring share.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.services;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
