package dev.faultline.cli.importer;

import java.util.Map;

/**
 * The requests that enter the system.
 *
 * @param routes the weight of each {@code service/endpoint}, in any unit
 * @param routesComment where the routes come from
 * @param rateComment where the rate comes from
 */
record Traffic(
    Map<String, Double> routes,
    String routesComment,
    double requestsPerSecond,
    String rateComment) {}
