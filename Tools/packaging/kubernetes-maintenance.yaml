# A shell on a stopped node's volumes. See Sources/Manual/Operators/RunInAContainer.md.
apiVersion: v1
kind: Pod
metadata:
  name: althing-maintenance
spec:
  automountServiceAccountToken: false
  enableServiceLinks: false
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  securityContext:
    seccompProfile: { type: RuntimeDefault }
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
  containers:
    - name: shell
      image: registry.example.org/althing:TAG
      command: [sleep, infinity]
      securityContext:
        readOnlyRootFilesystem: true
        allowPrivilegeEscalation: false
        capabilities: { drop: [ALL] }
      volumeMounts:
        - { name: home, mountPath: /var/lib/althing }
        - { name: backups, mountPath: /backups }
  volumes:
    - name: home
      persistentVolumeClaim: { claimName: home-althing-0 }
    - name: backups
      persistentVolumeClaim: { claimName: backups-althing-0 }
