/**
 * Load balancing: servers work on requests, and a policy picks the server for each, in a balancer
 * or in the client itself. Nothing is retried, and nobody checks the health of servers.
 */
@NullMarked
package dev.faultline.protocols.balancer;

import org.jspecify.annotations.NullMarked;
