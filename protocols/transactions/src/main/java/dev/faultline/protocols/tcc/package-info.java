/**
 * Try-confirm-cancel (TCC): all services reserve their part of an order in parallel; then a
 * coordinator has all of them confirm or all of them cancel (Pardon and Pautasso, "Atomic
 * Distributed Transactions: a RESTful Design", WS-REST 2014; the documentation of Apache Seata's
 * TCC mode).
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.tcc;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
