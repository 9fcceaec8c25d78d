/** The API for protocols ({@code Node}, {@code Context}, {@code Timer}) and its implementation. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.node;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
