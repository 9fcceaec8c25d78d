/**
 * What the tests of several modules share: fakes of a node's context and disk, harnesses for
 * invariants and whole systems, and small protocols that misbehave on request.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.testkit;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
