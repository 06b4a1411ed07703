package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.model.Reason;

/** Describes an {@link Action} in a short phrase for log lines and failure messages. */
final class ActionDescription {
  private ActionDescription() {}

  static String of(Action action) {
    return switch (action) {
      case Action.Apply(var desired) ->
          "apply %s %s".formatted(desired.getKind(), desired.getMetadata().getName());
      case Action.CreateSuperuser _ -> "create the superuser Secret";
      case Action.CreateCertificates _ -> "create the TLS Secrets";
      case Action.CopyCredentials _ -> "copy the credentials for the members";
      case Action.AdvanceCaRotation _ -> "advance the CA rotation";
      case Action.AnnotatePvc a -> "annotate PVC " + a.pvc();
      case Action.UpdatePvc u ->
          "update the labels, annotations and VolumeAttributesClass of PVC " + u.pvc();
      case Action.UpdateMetadata u ->
          "update the labels and annotations of %s %s".formatted(u.kind(), u.name());
      case Action.SaveForRollback _ -> "save the previous StatefulSet and Services for a rollback";
      case Action.AdoptObject t ->
          "label %s %s as managed by the operator".formatted(t.kind(), t.name());
      case Action.AnswerBootstrap a ->
          "notify %s that %s"
              .formatted(
                  String.join(", ", a.pods().keySet()),
                  a.allowed()
                      ? "the ensemble starts with empty data"
                      : "the ensemble has already formed");
      case Action.RetryStart r ->
          "make the kubelet sync pod %s again, because its server does not serve (pod age: %s)"
              .formatted(r.pod(), r.elapsed());
      case Action.Prune p -> "delete unused %s %s".formatted(p.kind().text(), p.name());
      case Action.Reconfigure r -> "change the membership (%s)".formatted(r.message());
      case Action.AddPod a -> "add a pod (%s)".formatted(a.message());
      case Action.RemovePods r -> "remove pods (%s)".formatted(r.message());
      case Action.StopMembers s -> "stop members (%s)".formatted(s.message());
      case Action.BeginHistory b ->
          "restart the ensemble from one member (%s)".formatted(b.message());
      case Action.GrowClaim g -> "expand PVC %s from %s to %s".formatted(g.pvc(), g.from(), g.to());
      case Action.AutoExpandPvc(var expansion) -> of(expansion);
      case Action.OrphanPods o ->
          "delete StatefulSet %s but keep its pods".formatted(o.statefulSet());
      case Action.ReplaceVolumes r -> "replace volumes (%s)".formatted(r.message());
      case Action.RecreateUnboundPvcs r -> "delete unbound PVCs (%s)".formatted(r.message());
      case Action.DeleteVolumes d ->
          "delete the PVCs of removed members (%s)".formatted(d.pvcNames());
      case Action.EvictPod e -> "evict pod %s (%s)".formatted(e.pod(), e.message());
      case Action.DeletePod d -> "delete pod %s (%s)".formatted(d.pod(), d.message());
    };
  }

  /** Returns the result of an action whose plan is out of date. */
  static WriteResult skipped(Action action, String change) {
    return new WriteResult.Failed(
        Reason.SITUATION_CHANGED,
        "%s: skipped, because %s; the operator will plan again".formatted(of(action), change));
  }
}
