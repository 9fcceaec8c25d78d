/**
 * A reliable link by automatic repeat request (ARQ). Read {@code LinkRules}, {@code Sender}, {@code
 * SendWindow} and {@code Receiver} for the protocol; {@code Channel} models the medium under it.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.link;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
