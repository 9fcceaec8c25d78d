/**
 * Sequential models of the data types that Jepsen tests, for {@link
 * dev.faultline.check.LinearizabilityChecker}. Those of registers and key-value stores are {@link
 * dev.faultline.service.RegisterModel} and {@link dev.faultline.service.KvModel}. Keys and elements
 * are compared with {@code equals} and shown with {@code toString}. The bank has invariants instead
 * of a model.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.histories.model;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
