package dev.faultline.family.services.importer;

import java.util.Map;
import java.util.Optional;

/**
 * The requests that enter the system.
 *
 * @param routes the weight of each {@code service/endpoint}, in any unit
 * @param routesComment where the routes come from
 * @param rateComment where the rate comes from
 * @param edges the line with the edges of the ingress, if it has settings for any
 * @param latency the line with the latency of the network, unless that is the default
 */
record IngressTraffic(
    Map<String, Double> routes,
    String routesComment,
    double requestsPerSecond,
    String rateComment,
    Optional<String> edges,
    Optional<String> latency) {}
