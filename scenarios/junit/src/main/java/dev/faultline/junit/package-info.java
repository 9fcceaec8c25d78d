/** Scenarios as tests: a JUnit 5 extension, and arbitraries for jqwik. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.junit;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
