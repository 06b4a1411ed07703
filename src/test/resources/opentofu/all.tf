resource "kubernetes_manifest" "all" {
  for_each = { for manifest in yamldecode(file("manifests.yaml")) : "${manifest.kind}/${manifest.metadata.name}" => manifest }
  manifest = each.value
}
