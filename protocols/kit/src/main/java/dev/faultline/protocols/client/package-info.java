/** What clients of all protocols share: whom they ask, and who was silent. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.client;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
