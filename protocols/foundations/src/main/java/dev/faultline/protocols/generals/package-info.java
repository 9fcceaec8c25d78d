/**
 * The algorithms OM(m) and SM(m) of Lamport, Shostak and Pease, "The Byzantine Generals Problem"
 * (1982). Section numbers refer to that paper. A {@code ByzantineGeneral} keeps the rounds, and a
 * {@code GeneralRole} runs one of the algorithms for one agreement.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.generals;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
