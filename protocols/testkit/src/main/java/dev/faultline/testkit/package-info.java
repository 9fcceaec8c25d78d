/**
 * What the tests of several modules share: fakes of a node's context and disk, harnesses for
 * invariants and whole systems, and small protocols that misbehave on request.
 */
package dev.faultline.testkit;
