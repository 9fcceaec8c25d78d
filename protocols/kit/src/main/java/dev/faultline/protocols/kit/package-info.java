/**
 * The protocol kit: the parts that most protocols need besides their algorithm.
 *
 * <ul>
 *   <li>{@link DeclaredProtocol} and {@link ProtocolSpec}: name, services, tiers and flaws.
 *   <li>{@link DeclaredDeployment} and {@link DeploymentSpec}: roles, fault budget, invariants and
 *       coverage goals.
 *   <li>{@link RpcClient}: a client that retries. {@link ReplyCache} deduplicates its requests.
 *   <li>{@link DurableState} and {@link DurableServer}: a write-ahead log with compaction.
 * </ul>
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kit;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
