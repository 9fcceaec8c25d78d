/** Loads and runs scenarios in tests, with the protocols on the test's class path. */
package dev.faultline.testkit.scenario;
