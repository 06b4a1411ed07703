package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.WriteResult;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;

/**
 * The writes that a plan can request for one ensemble, to Kubernetes objects and to ZooKeeper. A
 * rejected request is returned as a {@link WriteResult}; any other error is a bug and is thrown.
 */
public interface ClusterWriter {
  WriteResult apply(Action.Apply action);

  WriteResult createSuperuser(Action.CreateSuperuser action);

  WriteResult createCertificates(Action.CreateCertificates action);

  WriteResult rotateCas(Action.AdvanceCaRotation action);

  WriteResult copyCredentials(Action.CopyCredentials action);

  WriteResult annotatePvc(Action.AnnotatePvc action);

  WriteResult updatePvc(Action.UpdatePvc action);

  WriteResult updateMetadata(Action.UpdateMetadata action);

  WriteResult saveForRollback(Action.SaveForRollback action);

  WriteResult adopt(Action.AdoptObject action);

  WriteResult answerBootstrap(Action.AnswerBootstrap action);

  WriteResult retryStart(Action.RetryStart action);

  WriteResult prune(Action.Prune action);

  WriteResult deletePod(Action.DeletePod action);

  WriteResult evictPod(Action.EvictPod action);

  WriteResult reconfigure(Action.Reconfigure action);

  /**
   * Commits a real write through the synced voters, to prove that the quorum works.
   *
   * @param action the action that waits for this write
   * @param servers the servers to send the write to, as {@code host:port}
   */
  WriteResult commitBarrier(Action action, List<String> servers);

  /**
   * Fails unless every voter that the action relies on takes part in a write now (invariant I1).
   *
   * @see dev.quorate.ensemble.plan.RemainingVoters
   */
  WriteResult checkRemainingVoters(Action action);

  WriteResult replaceVolumes(Action.ReplaceVolumes action);

  /** Deletes the PVCs, unless they have changed since they were observed. */
  WriteResult deleteUnboundPvcs(Action.RecreateUnboundPvcs action);

  /** Applies a StatefulSet with a different replica count. */
  WriteResult scaleStatefulSet(Action action, StatefulSet set);

  /** Requests a larger size for a PVC. */
  WriteResult expandPvc(Action.GrowClaim action);

  /** Deletes a StatefulSet and keeps its pods. */
  WriteResult orphanPods(Action.OrphanPods action);

  /**
   * Reads the cluster resource and all of its pods without the cache, and compares them with the
   * state that the plan was based on (invariant I8). Returns what changed, or empty if nothing did.
   */
  Optional<String> findChangeSincePlan();

  /**
   * Like {@link #findChangeSincePlan}, but the pods of members outside the configuration may have
   * progressed in their start. A joining member's pod usually becomes ready during the write check.
   */
  default Optional<String> findChangeBeforeJoin() {
    return findChangeSincePlan();
  }
}
