package dev.faultline.family.services.importer;

import java.util.Map;

/**
 * The requests that enter the system.
 *
 * @param routes the weight of each {@code service/endpoint}, in any unit
 * @param routesComment where the routes come from
 * @param rateComment where the rate comes from
 * @param edges those of the ingress
 * @param network further entries of the section {@code network}
 */
record IngressTraffic(
    Map<String, Double> routes,
    String routesComment,
    double requestsPerSecond,
    String rateComment,
    EdgeWriter edges,
    MappingBuilder network) {}
