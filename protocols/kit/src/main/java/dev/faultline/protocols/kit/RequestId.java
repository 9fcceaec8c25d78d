package dev.faultline.protocols.kit;

import dev.faultline.protocols.replicated.Session;
import org.apiguardian.api.API;

/**
 * Identifies a request. Retries carry the same id, so that servers can deduplicate them.
 *
 * @param session one incarnation of one client
 * @param number counts the requests of the session, from 1
 */
@API(status = API.Status.STABLE)
public record RequestId(Session session, long number) {}
