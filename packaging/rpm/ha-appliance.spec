# Made into a package by packaging/rpm.sh, from files that are ready.
%global __os_install_post %{nil}
%global _build_id_links none
%global debug_package %{nil}
%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1
%global _buildhost ha-appliance
%global _binary_payload @PAYLOAD@

Name: ha-appliance
Version: @VERSION@
Release: 1
Summary: High availability for two servers and more
License: LicenseRef-HaAppliance AND MIT AND Apache-2.0 AND BSD-3-Clause
Group: System Environment/Daemons
AutoReqProv: no
Requires: glibc >= @GLIBC@
# By library and path, because Red Hat and SUSE name these packages differently.
Requires: libgcc_s.so.1()(64bit)
Requires: libstdc++.so.6()(64bit)
Requires: libssl.so.3()(64bit)
Requires: /usr/sbin/useradd
Requires: ca-certificates
Requires: nftables
Requires: systemd
Recommends: /usr/bin/lego

%description
When a server fails, another one takes over its virtual IP, HAProxy and other services.
Nothing is started before "ha-agent setup".

%install
cp -a @ROOT@/. %{buildroot}/

%files
%defattr(-,root,root)
@FILES@

%pre
@COMMON@
refuse_older_processor
refuse_older_cluster

%post
@COMMON@
make_users
if has_systemd; then
    systemctl daemon-reload || true
fi
if [ "$1" -eq 1 ] && ! is_active ha-agent.service; then
    after_first_install
fi

%preun
@COMMON@
if [ "$1" -eq 0 ]; then
    before_removal
fi

%posttrans
@COMMON@
name_foreign_units
after_upgrade
