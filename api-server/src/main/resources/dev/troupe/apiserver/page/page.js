// node_modules/preact/dist/preact.mjs
/*!
The MIT License (MIT)

Copyright (c) 2015-present Jason Miller

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the "Software"), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in all
copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN THE
SOFTWARE.
*/
var n, t$1, i$1, f$2, u$1, o$2, e$1, l$1, c$1, a$2, h$1 = Symbol.for("pv"), p$1 = {}, y$1 = [], v$1 = /^m(i|n|o|s|text|space)$/, w = Array.isArray, d$1 = y$1.slice, _$1 = Object.assign;
function g$1(n) {
	n && n.parentNode && n.remove();
}
function m$1(r, i, f, u, o) {
	var e = {
		type: r,
		props: i,
		key: f,
		ref: u,
		__k: null,
		__: null,
		__b: 0,
		__e: null,
		__c: null,
		constructor: h$1,
		__v: o || ++t$1,
		__i: -1,
		__u: 0
	};
	return !o && n.vnode && n.vnode(e), e;
}
function M() {
	return { current: null };
}
function $(n) {
	return n.children;
}
function x$1(n, t) {
	this.props = n, this.context = t, this.__g = 0;
}
function S(n, t) {
	if (null != t) {
		for (var r; t < n.__k.length; t++) if ((r = n.__k[t]) && r.__e) return r.__e;
		if ("function" != typeof n.type || n.props.__P) return null;
	}
	return n.__ && S(n.__, n.__i + 1);
}
function C$1(t) {
	(8 & t.__g || (t.__g |= 8, i$1.push(t), u$1++)) && f$2 == n.debounceRendering || ((f$2 = n.debounceRendering) || queueMicrotask)(j);
}
function j() {
	try {
		for (var t, r, e, l, c, a, s, p = 1; i$1.length;) if (n.__k && n.__k(), i$1.length > p && i$1.sort(o$2), t = i$1.shift(), p = i$1.length, t && 8 & t.__g && (c = t.__P) && (l = (r = t.__v).__e, a = [], s = [], (e = _$1({ constructor: h$1 }, r)).__v = r.__v + 1, n.vnode && n.vnode(e), N(c, e, r, t.__n, c.namespaceURI, 32 & r.__u ? [l] : null, a, l || S(r), 32 & r.__u, s), e.__v = r.__v, e.__.__k[e.__i] = e, B$1(a, e, s), r.__ = r.__e = null, e.__e != l)) for (; (e = e.__) && e.__c && !e.props.__P;) e.__e = null, e.__k.some(function(n) {
			return n && (e.__e = n.__e);
		});
	} finally {
		(u$1 = i$1.length) && (f$2 || queueMicrotask)(j);
	}
}
function L(n, t, r, i, f, u, o, e, l, c, a) {
	var s, h, v, d, _, g, k, b = i.__k || y$1;
	for (w(t) || (t = [t]), l = H(r, t, b, l, g = t.length), s = 0; s < g; s++) null != (v = r.__k[s]) && (h = ~v.__i && b[v.__i] || p$1, v.__i = s, k = N(n, v, h, f, u, o, e, l, c, a), d = v.__e, (h.ref != v.ref || 8 & h.__u) && (h.ref && E(h.ref, null, v, h), v.ref && a.push(v.ref, v.__c || d, v)), _ = _ || d, !(4 & v.__u) || v.__v && l && l == h.__e && "function" == typeof v.type ? "function" == typeof v.type && void 0 !== k ? l = k : d && (l = d.nextSibling) : l = I(v, l, n, !h.__v), h.__ && (h.__ = h.__e = null), v.__u &= -21);
	return r.__e = _, l;
}
function H(n, t, r, i, f) {
	var u, o, e, l, c, a, s, p, y, v = r.length, d = v, _ = 0, g = 0, k = n.__k = Array(f);
	for (u = 0; u < f; u++) null != (o = t[u]) && "boolean" != typeof o && "function" != typeof o ? ("object" != typeof o || o.constructor === String ? o = k[u] = m$1(null, o) : w(o) ? o = k[u] = m$1($, { children: o }) : o.constructor === h$1 && o.__b ? o = k[u] = m$1(o.type, o.props, o.key, o.ref, o.__v) : k[u] = o, l = u + _, o.__ = n, o.__b = n.__b + 1, e = null, ~(c = o.__i = A$1(o, r, l, d)) && (d--, (e = r[c]) && (e.__u |= 2)), e && e.__v ? (o.__u |= 16, c == l - 1 ? _-- : c == l + 1 ? _++ : c != l && (c > l ? _-- : _++, g = 1)) : (~c || (f > v ? _-- : f < v && _++), "function" != typeof o.type && (o.__u |= 4))) : k[u] = null;
	if (g) {
		for (a = [], s = [], u = 0; u < f; u++) if ((o = k[u]) && 16 & o.__u) {
			for (_ = 0, p = a.length; _ < p;) a[y = _ + p >> 1] < o.__i ? _ = y + 1 : p = y;
			a[_] = o.__i, s[u] = _ + 1;
		}
		for (_ = a.length; u--;) s[u] && (s[u] == _ ? _-- : k[u].__u |= 4);
	}
	if (d) for (u = 0; u < v; u++) !(e = r[u]) || 2 & e.__u || (e.__e == i && (i = S(e)), F$1(e, e));
	return i;
}
function I(n, t, r, i) {
	var f, u, o, e, l;
	if ("function" == typeof n.type) {
		if (n.props.__P) return t;
		if (f = n.__k) for (u = 0; u < f.length; u++) (o = f[u]) && (o.__ = n, t = I(o, t, r, !1));
		return t;
	}
	for (t && !t.parentNode && (t = S(n)) && !t.parentNode && (t = null), e = n.__e, l = t; l && 8 == l.nodeType;) l = l.nextSibling;
	for (e != l && (!i && r.moveBefore && e.parentNode ? r.moveBefore(e, t) : r.insertBefore(e, t || null)), t = e; (t = t && t.nextSibling) && 8 == t.nodeType && !t.data.startsWith("$s"););
	return t;
}
function A$1(n, t, r, i) {
	var f, u = n.key, o = n.type, e = t[r], l = e && !(2 & e.__u);
	if (null === e && null == u || l && u == e.key && o == e.type) return r;
	if (i > (l ? 1 : 0)) {
		for (f = r - 1; f >= 0; f--) if ((e = t[f]) && !(2 & e.__u) && u == e.key && o == e.type) return f;
		for (f = r + 1; f < t.length; f++) if ((e = t[f]) && !(2 & e.__u) && u == e.key && o == e.type) return f;
	}
	return -1;
}
function O$1(n, t, r) {
	r ??= "", "-" == t[0] ? n.setProperty(t, r) : n[t] = r;
}
function P$1(n, t, r, i, f) {
	var u, o;
	if ("style" == t) if ("string" == typeof r) n.style.cssText = r;
	else {
		if ("string" == typeof i && (n.style.cssText = i = ""), i) for (t in i) r && t in r || O$1(n.style, t);
		if (r) for (t in r) i && r[t] === i[t] || O$1(n.style, t, r[t]);
	}
	else if ("o" == t[0] && "n" == t[1]) "function" != typeof r && (r = null), (n.__e || (n.__e = {}))[t] = r, r && "function" == typeof i || (o = a$2[t] || (a$2[t] = T(t)), (n.__a || (n.__a = {}))[t] = c$1, u = t != (t = t.replace(l$1, "$1")), (t = t.slice(2))[0] < "a" && (t = t.toLowerCase()), r ? n.addEventListener(t, o, u) : n.removeEventListener(t, o, u));
	else {
		if ("http://www.w3.org/2000/svg" == f) t = t.replace(/xlink(H|:h)/, "h").replace(/sName$/, "s");
		else if ("width" != t && "height" != t && "href" != t && "list" != t && "form" != t && "tabIndex" != t && "download" != t && "rowSpan" != t && "colSpan" != t && "role" != t && "popover" != t && t in n) try {
			n[t] = null == r ? "" : r;
			return;
		} catch (n) {}
		if ("function" == typeof r) return;
		null == r || !1 === r && "-" != t[4] ? n.removeAttribute(t) : n.setAttribute(t, "popover" == t && 1 == r ? "" : r);
	}
}
function T(t) {
	return function(r) {
		var i = this.__e;
		if (i) {
			if (i = i[t], null == r[e$1]) r[e$1] = c$1++;
			else if (r[e$1] < this.__a[t]) return;
			return i(n.event ? n.event(r) : r);
		}
	};
}
function N(t, r, i, f, u, o, e, l, c, a) {
	var s, p, v, w, d, k, b, m, M, C, j, H, I, q, A, O, P, T, N = r.type;
	if (r.constructor !== h$1) return null;
	128 & i.__u && (c = 32 & i.__u, s = i.__c.__z) && (r.__u |= c, p = o = [], 8 == s.nodeType ? l = V(s, o) : o.push(s), l = o[0] || l), (s = n.__b) && s(r);
	n: if ("function" == typeof N) {
		v = e.length;
		try {
			if (m = r.props, M = (s = N.prototype) && s.render, C = (s = N.contextType) && f[s.__c], j = s ? C ? C.props.value : s.__ : f, (w = i.__c) ? (r.__c = w, 2 & w.__g && (w.__g |= 1)) : (M ? r.__c = w = new N(m, j) : (r.__c = w = new x$1(m, j), w.constructor = N, w.render = G), C && C.sub(w), w.state || (w.state = {}), w.__n = f, w.__g |= 8, w.__h = [], w.__k = []), M && (w.__s || (w.__s = w.state), N.getDerivedStateFromProps && (w.__s == w.state && (w.__s = _$1({}, w.__s)), _$1(w.__s, N.getDerivedStateFromProps(m, w.__s)))), d = w.props, k = w.state, w.__v = r, i.__c) {
				if (m !== d && M && !N.getDerivedStateFromProps && w.componentWillReceiveProps && w.componentWillReceiveProps(m, j), r.__v == i.__v && !(8 & w.__g) || !(4 & w.__g) && w.shouldComponentUpdate && !1 === w.shouldComponentUpdate(m, w.__s, j)) {
					r.__v != i.__v && (w.props = m, w.state = w.__s, w.__g &= -9), r.__e = i.__e, r.__k = i.__k, r.__k.some(function(n) {
						n && (n.__ = r);
					}), y$1.push.apply(w.__h, w.__k), w.__k = [], w.__h.length && e.push(w), l = S(i);
					break n;
				}
				w.componentWillUpdate && w.componentWillUpdate(m, w.__s, j), M && w.componentDidUpdate && w.__h.push(function() {
					w.componentDidUpdate(d, k, b);
				});
			} else M && !N.getDerivedStateFromProps && w.componentWillMount && w.componentWillMount(), M && w.componentDidMount && w.__h.push(w.componentDidMount);
			w.context = j, w.props = m, w.__P = t, w.__g &= -5, H = n.__r, I = M ? 1 : 25;
			do
				w.__g &= -9, H && H(r), s = w.render(w.props, w.state = w.__s, w.context);
			while (8 & w.__g && --I);
			M && (y$1.push.apply(w.__h, w.__k), w.__k = []), w.state = w.__s, w.getChildContext && (f = _$1({}, f, w.getChildContext())), M && i.__c && w.getSnapshotBeforeUpdate && (b = w.getSnapshotBeforeUpdate(d, k)), q = s && s.type === $ && null == s.key ? s.props.children : s, m.__P && (s = l, u = (t = m.__P).namespaceURI, c = o = null, i.props && i.props.__P != t && (i.__k.some(function(n) {
				n && F$1(n, n);
			}), i.__k = null), l = i.__k && S(i, 0)), l = L(t, q, r, i, f, u, o, e, l, c, a), m.__P && (r.__e = null, l = s), r.__u &= -161, p && p.some(g$1), w.__h.length && e.push(w), 1 & w.__g && (w.__g &= -4);
		} catch (t) {
			if (e.length = v, r.__v = null, c || o) if (t && t.then) {
				if (r.__u |= 128 | c, o) {
					for (~(P = o.indexOf(l || void 0)) || (P = o.length); (T = o[P - 1]) && 8 == T.nodeType;) P--;
					for (; P < o.length; P++) if (T = o[P]) if (o[P] = null, A) {
						if (T == O) break;
					} else {
						if (8 != T.nodeType) break;
						T.data.startsWith("$s") && (O = V(A = T));
					}
				}
				if (!A) {
					for (; l && 8 == l.nodeType && l.nextSibling;) l = l.nextSibling;
					A = l;
				}
				(s = V(A = r.__c.__z || (r.__c.__z = A))) ? (r.__e = A, l = s) : r.__e = l, l = l && l.nextSibling;
			} else o && o.some(g$1);
			else r.__e = i.__e;
			r.__k || (r.__k = i.__k || []), r.__k.some(function(n) {
				n && (n.__ = r);
			}), t && t.then || z$1(r), (s = i.__c) && s.__v != r && ((r.__c = s).__v = r), n.__e(t, r, i);
		}
	} else l = r.__e = D$1(i.__e, r, i, f, u, o, e, c, a, t);
	return (s = n.diffed) && s(r), l;
}
function V(n, t) {
	if (n && 8 == n.nodeType && n.data.startsWith("$s")) for (var r = 1; n = n.nextSibling;) {
		if (8 == n.nodeType) {
			if (n.data.startsWith("$s")) r++;
			else if (n.data.startsWith("/$s") && !--r) return n;
		}
		t && t.push(n);
	}
}
function z$1(n) {
	n && (n.__c && (n.__c.__g |= 4), n.__k && n.__k.some(z$1));
}
function B$1(t, r, i) {
	for (var f = 0; f < i.length;) E(i[f++], i[f++], i[f++]);
	n.__c && n.__c(r, t), t.some(function(r) {
		try {
			t = r.__h, r.__h = [], t.some(function(n) {
				n.call(r);
			});
		} catch (t) {
			n.__e(t, r.__v);
		}
	});
}
function D$1(t, r, i, f, u, o, e, l, c, a) {
	var s, h, y, w, _, k, b, m, M = i.props || p$1, $ = r.props, x = r.type;
	if ("svg" == x ? u = "http://www.w3.org/2000/svg" : "math" == x ? u = "http://www.w3.org/1998/Math/MathML" : u || (u = "http://www.w3.org/1999/xhtml"), o) {
		for (s = 0; s < o.length; s++) if ((_ = o[s]) && (x ? _.localName == x : 3 == _.nodeType)) {
			t = _, o[s] = null;
			break;
		}
	}
	if (!t) {
		if (m = a.ownerDocument || document, !x) return m.createTextNode($);
		t = m.createElementNS(u, x, $.is ? $ : a), l && (n.__m && n.__m(r, o), l = !1), o = null;
	}
	if (x) {
		if (a = "template" == x && t.content || t, o = "textarea" == x && null != $.defaultValue ? null : o && d$1.call(a.childNodes), !l && o) for (M = {}, s = 0; s < t.attributes.length; s++) M[(_ = t.attributes[s]).name] = _.value;
		for (s in M) _ = M[s], "dangerouslySetInnerHTML" == s ? y = _ : "children" == s || s in $ || "value" == s && "defaultValue" in $ || "checked" == s && "defaultChecked" in $ || P$1(t, s, null, _, u);
		for (s in $) _ = $[s], "children" == s ? w = _ : "dangerouslySetInnerHTML" == s ? h = _ : "value" == s ? k = _ : "checked" == s ? b = _ : l && "function" != typeof _ || M[s] === _ || P$1(t, s, _, M[s], u);
		h ? (l || y && (h.__html == y.__html || h.__html == t.innerHTML) || (t.innerHTML = h.__html), r.__k = []) : (y && (t.textContent = ""), ("foreignObject" == x || "http://www.w3.org/1998/Math/MathML" == u && v$1.test(x)) && (u = "http://www.w3.org/1999/xhtml"), L(a, w, r, i, f, u, o, e, o ? o[0] : i.__k && S(i, 0), l, c), o && o.some(g$1)), l && "textarea" != x || (s = "value", "progress" == x && null == k ? t.removeAttribute(s) : null == k || k === t[s] && ("progress" != x || k) || P$1(t, s, k, M[s], u), s = "checked", null != b && b != t[s] && P$1(t, s, b, M[s], u));
	} else M === $ || l && t.data == $ || (t.data = $);
	return t;
}
function E(t, r, i, f) {
	try {
		"function" == typeof t ? r ? r.__x = t(r) || 1 : f && (f = f.__c || f.__e) && (r = f.__x) && (f.__x = null, "function" == typeof r ? r() : t(null)) : t.current = r;
	} catch (t) {
		n.__e(t, i);
	}
}
function F$1(t, r, i) {
	var f, u, o, e;
	if (n.unmount && n.unmount(t), !(f = t.ref) || f.current && f.current != t.__e || E(f, null, r, t), f = t.__c) {
		if (f.componentWillUnmount) try {
			f.componentWillUnmount();
		} catch (t) {
			n.__e(t, r);
		}
		f.__P = f.__n = null;
	}
	if (f = t.__k) for (e = 0; e < f.length; e++) f[e] && F$1(f[e], r, "function" != typeof t.type || i && !t.props.__P);
	i || ((f = t.__c) && (f = f.__z) && (u = V(f, o = [])) && (f == t.__e && o.some(g$1), g$1(u), g$1(f)), g$1(t.__e)), t.__e = t.__c = t.__ = null;
}
function G(n, t, r) {
	return this.constructor(n, r);
}
function J(t, r) {
	var i, f, u, o;
	n.__ && n.__(t, r), 9 == r.nodeType && (r = r.documentElement), f = (i = t && 32 & t.__u) ? null : r.__k, r.__k = m$1($, { children: [t] }), u = [], o = [], N(r, r.__k, f || p$1, p$1, r.namespaceURI, f ? null : r.firstChild ? d$1.call(r.childNodes) : null, u, f ? f.__e : r.firstChild, i, o), B$1(u, r.__k, o), r.__k.props.children = null;
}
n = { __e: function(n, t, r, i) {
	for (var f, o, e; t = t.__;) if ((f = t.__c) && (t = f.__v) && !(1 & f.__g)) {
		f.__g |= 4;
		try {
			if ((e = (o = f.constructor) && o.getDerivedStateFromError) && f.setState(o.getDerivedStateFromError(n)), f.componentDidCatch && (f.componentDidCatch(n, i || {}), e = 1), e && 8 & f.__g) return void (f.__g |= 2);
		} catch (t) {
			n = t;
		}
	}
	throw u$1 = 0, n;
} }, t$1 = 0, x$1.prototype.setState = function(n, t) {
	var r = this.__s;
	r && r != this.state || (r = this.__s = _$1({}, this.state)), "function" == typeof n && (n = n(_$1({}, r), this.props)), n && (_$1(r, n), this.__v && (t && this.__k.push(t), C$1(this)));
}, x$1.prototype.forceUpdate = function(n) {
	this.__v && (this.__g |= 4, n && this.__h.push(n), C$1(this));
}, x$1.prototype.render = $, i$1 = [], u$1 = 0, o$2 = function(n, t) {
	return n.__v.__b - t.__v.__b;
}, e$1 = Symbol(), l$1 = /(PointerCapture)$|Capture$/i, c$1 = 0, a$2 = {};
// node_modules/preact/hooks/dist/hooks.mjs
var t, r, u, o$1 = Object.is, i = 0, f$1 = [], c = [], e = n, a$1 = e.__r, v = e.diffed, l = e.__c, h = e.unmount;
function m(n) {
	var u = t++;
	e.__h && e.__h(r, u, i || n), i = 0;
	var o = r.__H || (r.__H = {
		__: [],
		__h: []
	});
	return o.__[u] || (o.__[u] = {});
}
function s(n) {
	return i = 1, p(D, n);
}
function p(n, t, u) {
	var i, f = m(2);
	return f.t = n, f.__c || (f.__ = [u ? u(t) : D(void 0, t), function(n) {
		var t = (f.__N || f.__)[0], r = f.t(t, n);
		o$1(t, r) || (f.__N = [r, f.__[1]], f.__c.setState({}));
	}], f.__c = r, r.__f || (r.__f = !0, r.shouldComponentUpdate = (i = r.shouldComponentUpdate, function(n, t, r) {
		var u = this.__H;
		if (!u) return !0;
		var f = !1, c = this.props != n;
		if (u.__.some(function(n) {
			n.__N && (f = !0, o$1(n.__[0], n.__N[0]) || (c = !0));
		}), i) {
			var e = i.call(this, n, t, r);
			return f ? e || c : e;
		}
		return !f || c;
	}))), f.__;
}
function y(n, t) {
	var u = m(3);
	!e.__s && C(u.__H, t) && (u.__P = !0, u.__ = n, u.u = t, r.__H.__h.push(u));
}
function d(n, t) {
	var u = m(4);
	!e.__s && C(u.__H, t) && (u.__P = !1, u.__ = n, u.u = t, r.__h.push(u));
}
function _(n) {
	return i = 5, A(function() {
		return { current: n };
	}, []);
}
function A(n, t) {
	var r = m(7);
	return C(r.__H, t) && (r.__ = n(), r.__H = t), r.__;
}
function F(n, t) {
	return i = 8, A(function() {
		return n;
	}, t);
}
function x(n) {
	for (var t, r = [], u = function() {
		try {
			z(t);
		} catch (u) {
			n ? e.__e(u, { __: (t = t.__P) && t.__v }) : (t.__c = function() {
				throw u;
			}, r.push(t));
		}
	}; t = c.shift();) u();
	c = r;
}
function O() {
	var n;
	do
		for (x(1); n = f$1.shift();) {
			var t = n.__H;
			if (n.__P && t) try {
				t.__h.some(z), t.__h.some(B), t.__h = [];
			} catch (r) {
				t.__h = [], e.__e(r, n.__v);
			}
		}
	while (c.length);
}
e.__k = x, e.__r = function(n) {
	a$1 && a$1(n);
	var u = n.__c, o = u.__H;
	o && (r == u ? u.__h = [] : (o.__h.some(z), o.__h.some(B)), o.__h = [], o.__.some(function(n) {
		n.__N && (n.__ = n.__N), n.u = n.__N = void 0;
	})), r = u, t = 0;
}, e.diffed = function(n) {
	v && v(n);
	var t = n.__c;
	t && t.__H && (t.__H.__h.length && k(f$1.push(t)), t.__H.__.some(function(n) {
		n.u && (n.__H = n.u);
	})), r = null;
}, e.__c = function(n, t) {
	t.some(function(n) {
		try {
			n.__h.some(z), n.__h = n.__h.filter(function(n) {
				return !n.__ || B(n);
			});
		} catch (t) {
			n.__h = [function() {
				throw t;
			}];
		}
	}), l && l(n, t);
}, e.unmount = function(n) {
	h && h(n);
	var t, r, u = n.__c;
	u && u.__H && (u.__H.__.some(function(u) {
		try {
			if (u.__P && u.__c) {
				if (void 0 === r) {
					for (r = n.__; r && (!r.__c || !r.__c.__P);) r = r.__;
					r = r && r.__c;
				}
				u.__P = r, k(c.push(u));
			} else z(u);
		} catch (n) {
			t = n;
		}
	}), u.__H = void 0, t && e.__e(t, u.__v));
};
var P = "function" == typeof requestAnimationFrame;
function g(n) {
	var t = function() {
		clearTimeout(r), P && cancelAnimationFrame(u), setTimeout(n);
	}, r = setTimeout(t, 35), u = P && requestAnimationFrame(t);
}
function k(n) {
	1 != n && u == e.requestAnimationFrame || ((u = e.requestAnimationFrame) || g)(O);
}
function z(n) {
	var t = n.__c;
	"function" == typeof t && (n.__c = void 0, t());
}
function B(n) {
	n.__c = n.__();
}
function C(n, t) {
	return !n || n.length != t.length || t.some(function(t, r) {
		return !o$1(t, n[r]);
	});
}
function D(n, t) {
	return "function" == typeof t ? t(n) : t;
}
// src/api.ts
/** An answer of the API that is no success, with its message. */
var Refusal = class extends Error {
	code;
	constructor(code, message) {
		super(message);
		this.code = code;
	}
};
/** Splits a stream of bytes into lines. */
async function* lines(body) {
	if (body === null) return;
	const reader = body.getReader();
	const decoder = new TextDecoder();
	let rest = "";
	try {
		for (;;) {
			const { done, value } = await reader.read();
			rest += done ? decoder.decode() : decoder.decode(value, { stream: true });
			const parts = rest.split("\n");
			rest = parts.pop() ?? "";
			yield* parts;
			if (done) {
				if (rest !== "") yield rest;
				return;
			}
		}
	} finally {
		reader.releaseLock();
	}
}
/** Reads the API as one user. The token is kept in memory only: a page that is loaded again asks for it again. */
var Api = class {
	token;
	/** @param token empty for the client certificate that the browser shows */
	constructor(token) {
		this.token = token;
	}
	async get(path, signal) {
		return this.send(path, { signal: signal ?? null });
	}
	/** Replaces an object, or only asks whether the server would do so. It refuses unknown fields. */
	async put(path, yaml, onlyCheck) {
		const query = `fieldManager=troupe-web-page&fieldValidation=Strict${onlyCheck ? "&dryRun=All" : ""}`;
		return this.send(`${path}?${query}`, {
			method: "PUT",
			body: yaml,
			headers: { "Content-Type": "application/yaml" }
		});
	}
	/** The name of the user. */
	async user() {
		return (await (await this.send("/apis/authentication.k8s.io/v1/selfsubjectreviews", {
			method: "POST",
			body: JSON.stringify({
				apiVersion: "authentication.k8s.io/v1",
				kind: "SelfSubjectReview"
			})
		})).json()).status.userInfo.username;
	}
	/** The lines of a stream of JSON. */
	async *stream(path, signal) {
		const response = await this.get(path, signal);
		for await (const line of lines(response.body)) if (line !== "") yield JSON.parse(line);
	}
	/** Opens a WebSocket. The token is one of its protocols, since a page can choose no other header. */
	socket(path, protocol) {
		const token = btoa(this.token).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
		const protocols = token === "" ? [protocol] : [protocol, `base64url.bearer.authorization.k8s.io.${token}`];
		const socket = new WebSocket(new URL(path, location.origin.replace("http", "ws")), protocols);
		socket.binaryType = "arraybuffer";
		return socket;
	}
	async send(path, request) {
		const headers = new Headers({
			Accept: "application/json",
			"Content-Type": "application/json",
			...request.headers
		});
		if (this.token !== "") headers.set("Authorization", `Bearer ${this.token}`);
		const response = await fetch(path, {
			...request,
			headers,
			cache: "no-store"
		});
		if (!response.ok) {
			const status = await response.json().catch(() => ({}));
			throw new Refusal(response.status, status.message ?? `the server answered with ${response.status}`);
		}
		return response;
	}
};
var SHORTEST_PAUSE = 1e3;
var LONGEST_PAUSE = 15e3;
/** Roles change rarely. */
var FORBIDDEN_PAUSE = 6e4;
/** The texts of an answer's warnings. */
function warnings(response) {
	return [...(response.headers.get("Warning") ?? "").matchAll(/299 \S+ "((?:[^"\\]|\\.)*)"/g)].map(([, text = ""]) => text.replaceAll(/\\(.)/g, "$1"));
}
/** Why a request has failed, in the server's words if it has answered. */
var reason = (failure) => failure instanceof Refusal ? failure.message : "no connection to the cluster";
/** How long to wait after a failure, if a pause of this length is due. */
var pauseAfter = (failure, wait) => failure instanceof Refusal && failure.code === 403 ? FORBIDDEN_PAUSE : wait;
/** The next pause after a failure. */
var longer = (wait) => Math.min(2 * wait, LONGEST_PAUSE);
var pause = (millis, signal) => new Promise((resolve) => {
	const timer = setTimeout(resolve, millis);
	signal.addEventListener("abort", () => {
		clearTimeout(timer);
		resolve();
	});
});
/**
* Follows a collection until the signal: lists it, and watches its changes. Continues by itself after failures.
*
* @param changed receives all objects after each change; the map stays the same
* @param failed receives the reason while the collection cannot be read, and null when it can again
*/
async function follow(api, path, kind, signal, changed, failed) {
	const objects = /* @__PURE__ */ new Map();
	let revision = "";
	let wait = SHORTEST_PAUSE;
	while (!signal.aborted) try {
		if (revision === "") {
			const list = await (await api.get(path, signal)).json();
			objects.clear();
			for (const item of list.items) objects.set(item.metadata.uid, {
				...item,
				kind
			});
			revision = list.metadata.resourceVersion;
			changed(objects);
		}
		failed(null);
		wait = SHORTEST_PAUSE;
		const query = `?watch=true&allowWatchBookmarks=true&resourceVersion=${revision}`;
		for await (const { type, object } of api.stream(path + query, signal)) {
			if (type === "ERROR") {
				revision = "";
				break;
			}
			revision = object.metadata.resourceVersion;
			if (type === "BOOKMARK") continue;
			if (type === "DELETED") objects.delete(object.metadata.uid);
			else objects.set(object.metadata.uid, {
				...object,
				kind
			});
			changed(objects);
		}
		await pause(SHORTEST_PAUSE, signal);
	} catch (failure) {
		if (signal.aborted) return;
		if (failure instanceof Refusal && failure.code === 410) revision = "";
		failed(reason(failure));
		await pause(pauseAfter(failure, wait), signal);
		wait = longer(wait);
	}
}
// src/objects.ts
/** The kinds that the page shows, with the paths of their collections. */
var KINDS = {
	Node: "/api/v1/nodes",
	Pod: "/api/v1/pods",
	Deployment: "/apis/apps/v1/deployments",
	StatefulSet: "/apis/apps/v1/statefulsets",
	DaemonSet: "/apis/apps/v1/daemonsets",
	Job: "/apis/batch/v1/jobs",
	CronJob: "/apis/batch/v1/cronjobs",
	Service: "/api/v1/services",
	EndpointSlice: "/apis/discovery.k8s.io/v1/endpointslices"
};
/** The kinds with a view of their own. */
var NO_WORKLOADS = /* @__PURE__ */ new Set([
	"Node",
	"Pod",
	"Service",
	"EndpointSlice"
]);
var isWorkload = ({ object }) => !NO_WORKLOADS.has(object.kind);
var order = (a, b) => a < b ? -1 : Number(a > b);
/** By namespace and name, as the API does. Comparing letters by the rules of a language would take long for thousands. */
function byName({ object: { metadata: a } }, { object: { metadata: b } }) {
	return order(a.namespace ?? "", b.namespace ?? "") || order(a.name, b.name);
}
/** The path of a collection, in one namespace if there is one. */
function collection(kind, namespace) {
	const path = KINDS[kind] ?? "/api/v1/events";
	if (namespace === "" || kind === "Node") return path;
	const end = path.lastIndexOf("/");
	return `${path.slice(0, end)}/namespaces/${encodeURIComponent(namespace)}${path.slice(end)}`;
}
/** The path of an object. */
function pathOf({ kind, metadata }) {
	return `${collection(kind, metadata.namespace ?? "")}/${encodeURIComponent(metadata.name)}`;
}
var DEFAULT_CONTAINER = "kubectl.kubernetes.io/default-container";
/** The names of a pod's containers. The one that users mean if they name none is the first. */
function containers({ metadata, spec = {} }) {
	const all = [
		...spec.containers ?? [],
		...spec.initContainers ?? [],
		...spec.ephemeralContainers ?? []
	];
	const first = metadata.annotations?.[DEFAULT_CONTAINER];
	return all.map(({ name }) => name).sort((a, b) => Number(b === first) - Number(a === first));
}
/** An object's name, after its namespace. */
function title(object) {
	const { namespace, name } = object.metadata;
	return namespace ? `${namespace}/${name}` : name;
}
/** The objects of a moment, and those that exist only now, sorted by name. */
function compare(then, now) {
	const present = new Map(now.map((object) => [object.metadata.uid, object]));
	const marked = then.map((object) => {
		const current = present.get(object.metadata.uid);
		present.delete(object.metadata.uid);
		const same = current?.metadata.resourceVersion === object.metadata.resourceVersion;
		return {
			object,
			mark: current === void 0 ? "gone now" : same ? "" : "changed since"
		};
	});
	for (const object of present.values()) marked.push({
		object,
		mark: "not there yet"
	});
	return marked.sort(byName);
}
/** The objects of the present, sorted by name. */
function unmarked(now) {
	return now.map((object) => ({
		object,
		mark: ""
	})).sort(byName);
}
/** A short status, as kubectl shows it. */
function status({ kind, metadata, spec = {}, status: seen = {} }) {
	if (metadata.deletionTimestamp) return "Terminating";
	switch (kind) {
		case "Node": return (seen.conditions?.find(({ type }) => type === "Ready")?.status === "True" ? "Ready" : "NotReady") + (spec.unschedulable ? ", no new pods" : "");
		case "Pod": return seen.containerStatuses?.find(({ state }) => state?.waiting)?.state?.waiting?.reason ?? seen.phase ?? "Unknown";
		case "DaemonSet": return `${seen.numberReady ?? 0}/${seen.desiredNumberScheduled ?? 0} ready`;
		case "Job": return `${seen.succeeded ?? 0}/${spec.completions ?? 1} completed`;
		case "CronJob": return spec.suspend ? "Suspended" : "Active";
		default: return `${seen.readyReplicas ?? 0}/${spec.replicas ?? 1} ready`;
	}
}
/** The pods of each node by its name; those without a node are under an empty name. */
function byNode(pods) {
	return Map.groupBy(pods, ({ object }) => object.spec?.nodeName ?? "");
}
/** The time of an Event. */
function eventTime(event) {
	return event.lastTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp ?? "";
}
// src/data.ts
/** Changes are shown at most this often. */
var REDRAW_MILLIS$1 = 250;
var MINUTE$1 = 6e4;
/** The present objects of all kinds, which follow their changes. */
function useLive(api, namespace) {
	const [live, setLive] = s({
		objects: [],
		events: [],
		problems: []
	});
	y(() => {
		const end = new AbortController();
		const known = /* @__PURE__ */ new Map();
		const problems = /* @__PURE__ */ new Map();
		let timer;
		const redraw = () => {
			timer ??= setTimeout(() => {
				timer = void 0;
				const objects = [...known].flatMap(([kind, some]) => kind === "Event" ? [] : [...some.values()]);
				setLive({
					objects,
					events: [...known.get("Event")?.values() ?? []],
					problems: [...new Set(problems.values())]
				});
			}, REDRAW_MILLIS$1);
		};
		for (const kind of [...Object.keys(KINDS), "Event"]) {
			const changed = (objects) => {
				known.set(kind, objects);
				redraw();
			};
			const failed = (reason) => {
				if (reason === null) problems.delete(kind);
				else problems.set(kind, reason);
				redraw();
			};
			follow(api, collection(kind, namespace), kind, end.signal, changed, failed);
		}
		return () => {
			end.abort();
			clearTimeout(timer);
		};
	}, [api, namespace]);
	return live;
}
var UNREAD = {
	objects: null,
	at: null,
	changes: [],
	problem: ""
};
/** The objects at a moment, and who changed what in the minute before. */
function usePast(api, moment, namespace) {
	const [past, setPast] = s(UNREAD);
	y(() => {
		setPast((now) => moment === null ? UNREAD : {
			...now,
			problem: ""
		});
		if (moment === null) return;
		const end = new AbortController();
		const read = async () => {
			const at = moment.toISOString();
			const minuteBefore = (/* @__PURE__ */ new Date(moment.getTime() - MINUTE$1)).toISOString();
			const objects = await collect(api, `replay?kind=${Object.keys(KINDS).join(",")}&at=${at}`, end.signal);
			setPast((now) => ({
				...now,
				objects,
				at: moment,
				problem: ""
			}));
			const changes = await collect(api, `events?from=${minuteBefore}&to=${at}&namespace=${encodeURIComponent(namespace)}`, end.signal);
			setPast({
				objects,
				at: moment,
				changes: changes.filter(({ resource }) => resource !== "events").reverse(),
				problem: ""
			});
		};
		read().catch((failure) => {
			if (!end.signal.aborted) setPast((now) => ({
				...now,
				problem: failure.message
			}));
		});
		return () => end.abort();
	}, [
		api,
		moment,
		namespace
	]);
	return past;
}
/** The lines of a stream after the first one, which describes it. */
async function collect(api, what, signal) {
	const all = [];
	for await (const line of api.stream(`/troupe/${what}`, signal)) all.push(line);
	return all.slice(1);
}
// node_modules/preact/jsx-runtime/dist/jsxRuntime.mjs
var f = Symbol.for("pv"), o = 0;
function a(t, e, n$1, u, a, i) {
	e || (e = {});
	var c, l, p = e;
	if ("ref" in p && "function" != typeof t) for (l in p = {}, e) "ref" == l ? c = e[l] : p[l] = e[l];
	var s = {
		type: t,
		props: p,
		key: n$1,
		ref: c,
		__k: null,
		__: null,
		__b: 0,
		__e: null,
		__c: null,
		constructor: f,
		__v: --o,
		__i: -1,
		__u: 0
	};
	return (a || i) && (s.__source = a, s.__self = i), n.vnode && n.vnode(s), s;
}
// src/action.tsx
/** A button that cannot be used all the time. */
function Action({ act, can, isOn, children }) {
	return /* @__PURE__ */ a("button", {
		type: "button",
		"aria-disabled": !can,
		"aria-pressed": isOn,
		onClick: () => can && act(),
		children
	});
}
// src/yaml.ts
/** A number that JavaScript cannot hold, such as the largest of 64 bits. */
var Digits = class {
	text;
	constructor(text) {
		this.text = text;
	}
};
/** Parses JSON without changing its numbers. */
function parseExactly(json) {
	return JSON.parse(json, (_key, value, context) => typeof value === "number" && context?.source && context.source !== String(value) ? new Digits(context.source) : value);
}
var WORD = String.raw`[\w./@+=()%-]+(?::[\w./@+=()%-]+)*`;
/** Texts that need no quotes. Those that begin with a digit could be numbers or dates. */
var PLAIN = new RegExp(`^(?=[A-Za-z_/])${WORD}(?: ${WORD})*$`);
/** Older parsers read some of these as true or false. */
var RESERVED = /^(?:y|n|yes|no|on|off|true|false|null)$/i;
/** Several lines that YAML keeps as they are, and at most one line break at the end. */
var LINES = /^(?=\S)(?=.*\n)[\t\n\x20-\x7e\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd\u{10000}-\u{10ffff}]*(?<!\n\n)$/su;
/** What JSON allows in a text, and YAML does not. */
var UNSAFE = /[\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/g;
var escaped = (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
var word = (text) => PLAIN.test(text) && !RESERVED.test(text) ? text : JSON.stringify(text).replace(UNSAFE, escaped);
function block(text, indent) {
	const whole = text.endsWith("\n");
	const lines = (whole ? text.slice(0, -1) : text).split("\n").map((line) => line === "" ? "" : indent + line);
	return ` ${whole ? "|" : "|-"}\n${lines.join("\n")}`;
}
/** What follows a colon or a hyphen. */
function after(value, indent) {
	if (typeof value === "string") return LINES.test(value) ? block(value, indent) : ` ${word(value)}`;
	if (value instanceof Digits) return ` ${value.text}`;
	if (value === null || typeof value !== "object") return ` ${JSON.stringify(value)}`;
	const parts = Array.isArray(value) ? value.map((item) => `-${after(item, `${indent}  `).replace(/^\n */, " ")}`) : Object.entries(value).filter(([, item]) => item !== void 0).map(([key, item]) => `${word(key)}:${after(item, `${indent}  `)}`);
	if (parts.length === 0) return Array.isArray(value) ? " []" : " {}";
	return parts.map((part) => `\n${indent}${part}`).join("");
}
/** An object as YAML. */
function toYaml(object) {
	return `${after(object, "").trimStart()}\n`;
}
/** An object of the API as YAML, without the owners of its fields. The server keeps them when an update has none. */
function withoutOwners(object) {
	return toYaml({
		...object,
		metadata: {
			...object.metadata,
			managedFields: void 0
		}
	});
}
// src/editor.tsx
var yaml = async (response) => withoutOwners(parseExactly(await response.text()));
/** An object as YAML that can be changed. What is typed stays until it is saved or discarded. */
function Editor({ api, object, drafts }) {
	const { uid } = object.metadata;
	const path = pathOf(object);
	const [text, setText] = s(drafts.get(uid) ?? "");
	const [busy, setBusy] = s(false);
	const [said, setSaid] = s("");
	const [problem, setProblem] = s("");
	/** the object as it is now, after somebody else has changed it */
	const [present, setPresent] = s("");
	/** Shows the result of requests. */
	const attempt = F(async (steps) => {
		setBusy(true);
		setSaid("");
		setProblem("");
		setPresent("");
		try {
			setSaid(await steps());
		} catch (failure) {
			setProblem(reason(failure));
			return failure;
		} finally {
			setBusy(false);
		}
	}, []);
	const load = F(() => attempt(async () => {
		setText(await yaml(await api.get(path)));
		drafts.delete(uid);
		return "";
	}), [
		api,
		path,
		uid,
		drafts,
		attempt
	]);
	y(() => {
		if (drafts.has(uid)) setSaid("These changes are not saved yet.");
		else load();
	}, [
		uid,
		drafts,
		load
	]);
	const check = () => attempt(async () => ["The server accepts this.", ...warnings(await api.put(path, text, true))].join(" "));
	const save = async () => {
		const failure = await attempt(async () => {
			const response = await api.put(path, text, false);
			setText(await yaml(response));
			drafts.delete(uid);
			return ["Saved.", ...warnings(response)].join(" ");
		});
		if (failure instanceof Refusal && failure.code === 409) setPresent(await api.get(path).then(yaml, reason));
	};
	const type = (typed) => {
		setText(typed);
		drafts.set(uid, typed);
	};
	return /* @__PURE__ */ a($, { children: [
		/* @__PURE__ */ a("textarea", {
			"aria-label": `YAML of ${object.kind} ${title(object)}`,
			value: text,
			readOnly: busy,
			onInput: (event) => type(event.currentTarget.value),
			spellcheck: false,
			autocapitalize: "off",
			autocomplete: "off",
			wrap: "off"
		}),
		/* @__PURE__ */ a("div", {
			class: "choices",
			children: [
				/* @__PURE__ */ a(Action, {
					act: check,
					can: !busy,
					children: "Check"
				}),
				/* @__PURE__ */ a(Action, {
					act: save,
					can: !busy,
					children: "Save"
				}),
				/* @__PURE__ */ a(Action, {
					act: load,
					can: !busy,
					children: "Discard changes"
				}),
				/* @__PURE__ */ a("span", {
					role: "status",
					children: said
				})
			]
		}),
		/* @__PURE__ */ a("p", {
			role: "alert",
			class: "problem",
			children: problem
		}),
		present !== "" && /* @__PURE__ */ a("details", {
			open: true,
			children: [
				/* @__PURE__ */ a("summary", { children: "The object as it is now" }),
				/* @__PURE__ */ a("p", { children: "To replace it with your text, change the resourceVersion in your text to the one below." }),
				/* @__PURE__ */ a("pre", {
					tabIndex: 0,
					children: present
				})
			]
		})
	] });
}
// src/log.ts
/** A time with up to nine digits after the second, as a text that sorts. */
var sortable = (time) => Math.floor(Date.parse(time) / 1e3) + (/\.\d+/.exec(time)?.[0] ?? ".").padEnd(10, "0");
/** Takes the times off a log's lines, and leaves out lines that come again when the log is read from its last line on. */
var LogLines = class {
	/** that of the last line; empty before the first */
	time = "";
	/** how many lines have this time */
	same = 0;
	/** how many of them are still to come again; negative when all that comes is new */
	repeated = -1;
	/** The server begins again with the second of the last line. */
	resume() {
		this.repeated = this.time === "" ? -1 : this.same;
	}
	/** The text of a line, or null if it is known. */
	take(line) {
		const end = line.indexOf(" ");
		const time = line.slice(0, end);
		if (this.repeated >= 0) {
			const [next, last] = [sortable(time), sortable(this.time)];
			if (next < last || next === last && this.repeated-- > 0) return null;
			if (next > last) this.repeated = -1;
		}
		this.same = time === this.time ? this.same + 1 : 1;
		this.time = time;
		return line.slice(end + 1);
	}
};
/**
* Reads the log of a container. If it is to be followed, this continues after failures, and when the container starts
* again, until the signal.
*
* @param path that of the pod
* @param failed receives the reason while the log cannot be read, and null when it can again
*/
async function readLog(api, path, choice, signal, add, failed) {
	const known = new LogLines();
	let wait = SHORTEST_PAUSE;
	do {
		const { container, previous, follow } = choice;
		const query = new URLSearchParams({
			container,
			previous: `${previous}`,
			follow: `${follow}`,
			timestamps: "true"
		});
		if (known.time === "") query.set("tailLines", `${choice.lines}`);
		else query.set("sinceTime", known.time);
		known.resume();
		try {
			const { body } = await api.get(`${path}/log?${query}`, signal);
			failed(null);
			for await (const line of lines(body)) {
				const text = known.take(line);
				if (text === null) continue;
				add(text);
				wait = SHORTEST_PAUSE;
			}
			if (follow) await pause(wait, signal);
		} catch (failure) {
			if (signal.aborted) return;
			failed(reason(failure));
			if (follow) await pause(pauseAfter(failure, wait), signal);
		}
		wait = longer(wait);
	} while (choice.follow && !signal.aborted);
}
// src/log-view.tsx
/** Lines are shown together this often. */
var REDRAW_MILLIS = 250;
/** Older lines are dropped. */
var MOST_LINES = 2e4;
var AMOUNTS = [
	100,
	1e3,
	1e4
];
function newest(parts) {
	let lines = 0;
	const start = parts.findLastIndex((part) => {
		lines += part.lines.length;
		return lines > MOST_LINES;
	});
	return parts.slice(Math.min(start + 1, parts.length - 1));
}
function useLog(api, pod, choice) {
	const [parts, setParts] = s([]);
	const [problem, setProblem] = s("");
	const path = pathOf(pod);
	y(() => {
		setParts([]);
		setProblem("");
		const end = new AbortController();
		let fresh = [];
		let id = 0;
		const show = () => {
			if (fresh.length === 0) return;
			const part = {
				id: id++,
				lines: fresh.slice(-2e4)
			};
			fresh = [];
			setParts((now) => newest([...now, part]));
		};
		const timer = setInterval(show, REDRAW_MILLIS);
		readLog(api, path, choice, end.signal, (line) => fresh.push(line), (reason) => setProblem(reason ?? ""));
		return () => {
			end.abort();
			clearInterval(timer);
		};
	}, [
		api,
		path,
		choice
	]);
	return {
		parts,
		problem
	};
}
/** The log of one of a pod's containers. */
function Log({ api, pod }) {
	const names = containers(pod);
	const [choice, setChoice] = s({
		container: names[0] ?? "",
		previous: false,
		follow: true,
		lines: 1e3
	});
	const { parts, problem } = useLog(api, pod, choice);
	const text = _(null);
	const atEnd = _(true);
	d(() => {
		if (parts.length > 0 && text.current && atEnd.current) text.current.scrollTop = text.current.scrollHeight;
	}, [parts]);
	const scrolled = ({ currentTarget: { scrollTop, clientHeight, scrollHeight } }) => {
		atEnd.current = scrollTop + clientHeight > scrollHeight - 10;
	};
	return /* @__PURE__ */ a($, { children: [
		/* @__PURE__ */ a("div", {
			class: "choices",
			children: [
				/* @__PURE__ */ a(ContainerChoice, {
					names,
					name: choice.container,
					choose: (container) => setChoice({
						...choice,
						container
					})
				}),
				/* @__PURE__ */ a("label", { children: [
					"Last",
					" ",
					/* @__PURE__ */ a("select", {
						value: choice.lines,
						onChange: (event) => setChoice({
							...choice,
							lines: Number(event.currentTarget.value)
						}),
						children: AMOUNTS.map((amount) => /* @__PURE__ */ a("option", {
							value: amount,
							children: amount
						}, amount))
					}),
					" ",
					"lines"
				] }),
				/* @__PURE__ */ a("label", { children: [
					/* @__PURE__ */ a("input", {
						type: "checkbox",
						checked: choice.follow,
						disabled: choice.previous,
						onChange: (event) => setChoice({
							...choice,
							follow: event.currentTarget.checked
						})
					}),
					" ",
					"Follow"
				] }),
				/* @__PURE__ */ a("label", { children: [
					/* @__PURE__ */ a("input", {
						type: "checkbox",
						checked: choice.previous,
						onChange: ({ currentTarget: { checked } }) => setChoice({
							...choice,
							previous: checked,
							follow: !checked
						})
					}),
					" ",
					"Previous run"
				] })
			]
		}),
		/* @__PURE__ */ a("p", {
			role: "status",
			class: "problem",
			children: problem
		}),
		/* @__PURE__ */ a("pre", {
			class: "log",
			role: "log",
			"aria-label": `Log of ${choice.container}`,
			tabIndex: 0,
			ref: text,
			onScroll: scrolled,
			children: parts.map(({ id, lines }) => /* @__PURE__ */ a("span", { children: `${lines.join("\n")}\n` }, id))
		})
	] });
}
function ContainerChoice({ names, name, choose }) {
	return /* @__PURE__ */ a("label", { children: [
		"Container",
		" ",
		/* @__PURE__ */ a("select", {
			value: name,
			onChange: (event) => choose(event.currentTarget.value),
			children: names.map((one) => /* @__PURE__ */ a("option", { children: one }, one))
		})
	] });
}
// src/exec.ts
var PROTOCOL = "v5.channel.k8s.io";
/** The path that runs a command with a terminal. */
function execPath(pod, container, command) {
	const query = new URLSearchParams({
		container,
		stdin: "true",
		stdout: "true",
		tty: "true"
	});
	for (const word of command.trim().split(/\s+/)) query.append("command", word);
	return `${pod}/exec?${query}`;
}
function message(channel, content) {
	const bytes = typeof content === "string" ? new TextEncoder().encode(content) : content;
	const all = new Uint8Array(bytes.length + 1);
	all[0] = channel;
	all.set(bytes, 1);
	return all;
}
/** What the server says at the end of a command. */
function ending(status) {
	const { status: result, message } = JSON.parse(new TextDecoder().decode(status));
	return result === "Success" ? "The command has ended." : `The command has failed: ${message}`;
}
/** Why a WebSocket was not opened. Browsers do not tell, so this asks the server again in another way. */
async function refusal(api, path) {
	const failure = await api.get(path).catch((caught) => caught);
	return !(failure instanceof Refusal && failure.code === 400) && failure instanceof Error ? reason(failure) : "Cannot connect to the container. It may not be running.";
}
// \0vite/preload-helper.js
var scriptRel = /* @__PURE__ */ (function detectScriptRel() {
	const relList = typeof document !== "undefined" && document.createElement("link").relList;
	return relList && relList.supports && relList.supports("modulepreload") ? "modulepreload" : "preload";
})();
var assetsURL = function(dep, importerUrl) {
	return new URL(dep, importerUrl).href;
};
var seen = {};
var failedCssLinks = {};
var isCssPreloadUrl = function isCssPreloadUrl(url) {
	return url.pathname.endsWith(".css");
};
var preloadOnce = function preloadOnce(seen, href, preload) {
	if (href in seen) return seen[href];
	const promise = preload();
	if (!promise) {
		seen[href] = void 0;
		return;
	}
	const preloadPromise = promise.then(() => {
		seen[href] = void 0;
	}, (err) => {
		delete seen[href];
		throw err;
	});
	seen[href] = preloadPromise;
	return preloadPromise;
};
var __vitePreload = function preload(baseModule, deps, importerUrl) {
	let promise = Promise.resolve();
	if (deps && deps.length > 0) {
		let preloadedHrefs;
		const cspNonceMeta = document.querySelector("meta[property=csp-nonce]");
		const cspNonce = cspNonceMeta?.nonce || cspNonceMeta?.getAttribute("nonce");
		function allSettled(promises) {
			return Promise.all(promises.map((p) => Promise.resolve(p).then((value) => ({
				status: "fulfilled",
				value
			}), (reason) => ({
				status: "rejected",
				reason
			}))));
		}
		function importMetaResolve(specifier) {
			if (import.meta.resolve) return new URL(import.meta.resolve(specifier));
			return new URL(
				specifier,
				/** #__KEEP__ */
				import.meta.url
			);
		}
		promise = allSettled(deps.map((depString) => {
			depString = assetsURL(depString, importerUrl);
			const dep = importMetaResolve(depString);
			const isCss = isCssPreloadUrl(dep);
			return preloadOnce(seen, dep.href, () => {
				if (preloadedHrefs === void 0) {
					preloadedHrefs = {
						all: /* @__PURE__ */ new Set(),
						styles: /* @__PURE__ */ new Set()
					};
					const links = document.getElementsByTagName("link");
					for (let i = links.length - 1; i >= 0; i--) {
						const link = links[i];
						preloadedHrefs.all.add(link.href);
						if (link.rel === "stylesheet") preloadedHrefs.styles.add(link.href);
					}
				}
				const preloadedHrefSet = isCss ? preloadedHrefs.styles : preloadedHrefs.all;
				const failedCssLink = isCss ? failedCssLinks[dep.href] : void 0;
				if (!failedCssLink && preloadedHrefSet.has(dep.href)) return;
				const link = document.createElement("link");
				link.rel = isCss ? "stylesheet" : scriptRel;
				if (!isCss) link.as = "script";
				link.crossOrigin = "";
				link.href = dep.href;
				if (cspNonce) link.setAttribute("nonce", cspNonce);
				if (failedCssLink) delete failedCssLinks[dep.href];
				if (failedCssLink?.isConnected) failedCssLink.replaceWith(link);
				else document.head.appendChild(link);
				if (isCss) return new Promise((res, rej) => {
					const handleSettle = (e) => {
						link.removeEventListener("load", handleSettle);
						link.removeEventListener("error", handleSettle);
						if (e.type === "error") {
							failedCssLinks[dep.href] = link;
							rej(/* @__PURE__ */ new Error(`Unable to preload CSS for ${dep}`));
						} else res(e);
					};
					link.addEventListener("load", handleSettle);
					link.addEventListener("error", handleSettle);
				});
			});
		}).filter((p) => p !== void 0));
	}
	function handlePreloadError(err) {
		const e = new Event("vite:preloadError", { cancelable: true });
		e.payload = err;
		window.dispatchEvent(e);
		if (!e.defaultPrevented) throw err;
	}
	return promise.then((res) => {
		for (const item of res || []) {
			if (item.status !== "rejected") continue;
			handlePreloadError(item.reason);
		}
		return baseModule().catch(handlePreloadError);
	});
};
// src/terminal-view.tsx
/** Runs a command in one of a pod's containers. */
function TerminalView({ api, pod }) {
	const names = containers(pod);
	const [container, setContainer] = s(names[0] ?? "");
	const [command, setCommand] = s("sh");
	/** that of the running command; a new object for each start */
	const [session, setSession] = s(null);
	const [said, setSaid] = s("");
	const start = _(null);
	const submit = (event) => {
		event.preventDefault();
		setSaid("");
		setSession({ path: execPath(pathOf(pod), container, command) });
	};
	return /* @__PURE__ */ a($, { children: [
		/* @__PURE__ */ a("form", {
			class: "choices",
			onSubmit: submit,
			children: [
				/* @__PURE__ */ a(ContainerChoice, {
					names,
					name: container,
					choose: setContainer
				}),
				/* @__PURE__ */ a("label", { children: ["Command ", /* @__PURE__ */ a("input", {
					value: command,
					required: true,
					onInput: (event) => setCommand(event.currentTarget.value),
					spellcheck: false
				})] }),
				/* @__PURE__ */ a("button", {
					type: "submit",
					ref: start,
					children: "Start"
				}),
				/* @__PURE__ */ a("span", { children: "Ctrl+Shift+L leaves the terminal." })
			]
		}),
		/* @__PURE__ */ a("p", {
			role: "status",
			children: said
		}),
		session && /* @__PURE__ */ a(Session, {
			api,
			session,
			end: setSaid,
			leave: () => start.current?.focus()
		})
	] });
}
function Session({ api, session, end, leave }) {
	const place = _(null);
	const leaving = _(leave);
	leaving.current = leave;
	y(() => {
		let screen;
		let socket;
		let closed = false;
		const open = async () => {
			const { openScreen } = await __vitePreload(async () => {
				const { openScreen } = await import("./terminal.js");
				return { openScreen };
			}, [], import.meta.url);
			if (closed || place.current === null) return;
			socket = api.socket(session.path, PROTOCOL);
			const { OPEN } = WebSocket;
			const send = (message) => socket?.readyState === OPEN && socket.send(message);
			screen = openScreen(place.current, send, () => leaving.current());
			connect(api, session.path, socket, screen, (why) => {
				if (!closed) end(why);
			});
		};
		open().catch((failure) => end(failure.message));
		return () => {
			closed = true;
			socket?.close();
			screen?.close();
		};
	}, [
		api,
		session,
		end
	]);
	return /* @__PURE__ */ a("div", {
		class: "terminal-place",
		ref: place
	});
}
function connect(api, path, socket, screen, end) {
	let why = "";
	socket.onopen = () => {
		why = "The connection has ended.";
		screen.started();
	};
	socket.onmessage = ({ data }) => {
		const bytes = new Uint8Array(data);
		if (bytes[0] === 3) why = ending(bytes.subarray(1));
		else screen.write(bytes.subarray(1));
	};
	socket.onclose = async () => end(why === "" ? await refusal(api, path) : why);
}
// src/details.tsx
/** An object in a window of its own. */
function Details({ api, object, live, drafts, close }) {
	const [dialog, setDialog] = s(null);
	const [view, setView] = s("YAML");
	y(() => dialog?.showModal(), [dialog]);
	const views = live && object.kind === "Pod" ? [
		"YAML",
		"Log",
		"Terminal"
	] : ["YAML"];
	return /* @__PURE__ */ a("dialog", {
		ref: setDialog,
		onClose: close,
		"aria-labelledby": "details",
		children: [
			/* @__PURE__ */ a("h2", {
				id: "details",
				children: `${object.kind} ${title(object)}`
			}),
			/* @__PURE__ */ a("div", {
				class: "choices",
				children: [views.map((name) => /* @__PURE__ */ a("button", {
					type: "button",
					"aria-pressed": name === view,
					onClick: () => setView(name),
					children: name
				}, name)), /* @__PURE__ */ a("button", {
					type: "button",
					class: "close",
					onClick: () => dialog?.close(),
					children: "Close"
				})]
			}),
			view === "Log" && /* @__PURE__ */ a(Log, {
				api,
				pod: object
			}),
			view === "Terminal" && /* @__PURE__ */ a(TerminalView, {
				api,
				pod: object
			}),
			view === "YAML" && live && /* @__PURE__ */ a(Editor, {
				api,
				object,
				drafts
			}),
			view === "YAML" && !live && /* @__PURE__ */ a("pre", {
				tabIndex: 0,
				children: withoutOwners(object)
			})
		]
	});
}
// src/names.tsx
/** The id of the text that tells how to use the keyboard in a list of names. */
var HINT = "keys";
var clamp = (position, length) => Math.max(0, Math.min(position, length - 1));
/** Where a key leads in a list, from a position; undefined for other keys. */
function target(key, position, length, columns) {
	switch (key) {
		case "ArrowRight": return clamp(position + 1, length);
		case "ArrowLeft": return clamp(position - 1, length);
		case "ArrowDown": return position + columns < length ? position + columns : position;
		case "ArrowUp": return position < columns ? position : position - columns;
		case "Home": return 0;
		case "End": return length - 1;
		default: return;
	}
}
function move(event) {
	if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
	const list = event.currentTarget;
	const names = [...list.querySelectorAll("button")];
	const columns = getComputedStyle(list).gridTemplateColumns.split(" ").length;
	const next = target(event.key, names.indexOf(event.target), names.length, columns);
	if (next === void 0) return;
	event.preventDefault();
	names[next]?.focus();
}
/** A list that the tab key enters at its first name only, since there may be thousands. The arrow keys go through it. */
function Names({ class: style, size, place, children }) {
	return /* @__PURE__ */ a("ul", {
		ref: place,
		class: style,
		style: { "--size": size },
		onKeyDown: move,
		children
	});
}
/** Attributes of the name at a position in the list. */
var inList = (position) => position === 0 ? { "aria-describedby": HINT } : { tabIndex: -1 };
var KeysHint = () => /* @__PURE__ */ a("p", {
	class: "keys",
	id: HINT,
	children: "The arrow keys go through a list of pods."
});
// src/name.tsx
/** An object's name, which opens its details. */
function Name({ marked: { object }, show, text, position }) {
	return /* @__PURE__ */ a("button", {
		type: "button",
		class: "name",
		...position === void 0 ? {} : inList(position),
		onClick: () => show(object),
		children: text ?? title(object)
	});
}
function Difference({ marked: { mark } }) {
	return mark === "" ? null : /* @__PURE__ */ a("strong", {
		class: `mark ${mark.replaceAll(" ", "-")}`,
		children: mark
	});
}
// src/usage.ts
var PAUSE_MILLIS = 15e3;
var BINARY = [
	"",
	"Ki",
	"Mi",
	"Gi",
	"Ti",
	"Pi",
	"Ei"
];
var DECIMAL = [
	"n",
	"u",
	"m",
	"",
	"k",
	"M",
	"G",
	"T",
	"P",
	"E"
];
/** The number of a quantity, such as 250m or 1Gi. */
function quantity(text) {
	const [, digits, unit = ""] = /^(.*?\d\.?(?:[eE][-+]?\d+)?)([A-Za-z]*)$/.exec(text) ?? [];
	const binary = BINARY.indexOf(unit);
	if (binary > 0) return Number(digits) * 1024 ** binary;
	const decimal = DECIMAL.indexOf(unit) - DECIMAL.indexOf("");
	return decimal < 0 ? Number(digits) / 1e3 ** -decimal : Number(digits) * 1e3 ** decimal;
}
/** Memory in the largest unit of which there is at least one. */
function memory(bytes) {
	const power = Math.max(0, Math.min(BINARY.length - 1, Math.floor(Math.log2(bytes) / 10)));
	return `${Number((bytes / 1024 ** power).toPrecision(3))} ${BINARY[power]}B`;
}
var cores = (amount) => Number(amount.toFixed(2));
/** The usage as a text, for a node together with what it has. */
function usageText(usage, { status }) {
	if (usage === void 0) return "";
	const { cpu, memory: all } = status?.allocatable ?? {};
	const of = (whole, text) => whole === void 0 ? "" : ` of ${text(quantity(whole))}`;
	return `${cores(usage.cores)}${of(cpu, cores)} cores, ${memory(usage.bytes)}${of(all, memory)}`;
}
/** The usage of each node and pod by its title. */
function usages(items) {
	return items.map(({ metadata: { name, namespace }, usage, containers = [] }) => {
		const parts = usage ? [usage] : containers.map((container) => container.usage);
		const sum = (of) => parts.reduce((total, part) => total + quantity(part[of]), 0);
		return [namespace ? `${namespace}/${name}` : name, {
			cores: sum("cpu"),
			bytes: sum("memory")
		}];
	});
}
var NONE = {
	usage: /* @__PURE__ */ new Map(),
	problem: ""
};
/** What nodes and pods use now. Nothing if the cluster does not measure it, or if it is not shown. */
function useUsage(api, namespace, shown) {
	const [load, setLoad] = s(NONE);
	y(() => {
		setLoad(NONE);
		if (!shown) return;
		const end = new AbortController();
		const pods = namespace === "" ? "pods" : `namespaces/${encodeURIComponent(namespace)}/pods`;
		const read = async () => {
			if (document.hidden) return;
			const usage = /* @__PURE__ */ new Map();
			let problem = "";
			for (const what of ["nodes", pods]) try {
				const { items } = await (await api.get(`/apis/metrics.k8s.io/v1beta1/${what}`, end.signal)).json();
				for (const [name, amount] of usages(items)) usage.set(name, amount);
			} catch (failure) {
				if (!(failure instanceof Refusal && (failure.code === 404 || failure.code === 503))) problem = reason(failure);
			}
			if (!end.signal.aborted) setLoad({
				usage,
				problem
			});
		};
		read();
		const timer = setInterval(read, PAUSE_MILLIS);
		return () => {
			end.abort();
			clearInterval(timer);
		};
	}, [
		api,
		namespace,
		shown
	]);
	return load;
}
// src/pods.tsx
/** How many pods the browser lays out together. Rows of two to five columns are full. */
var TOGETHER = 60;
/** After the part in view has been drawn. */
var LATER_MILLIS = 100;
/** The pods of a node. */
function Pods({ pods, usage, show }) {
	if (pods.length === 0) return /* @__PURE__ */ a("p", { children: "No pods" });
	return Array.from({ length: Math.ceil(pods.length / TOGETHER) }, (_, part) => part * TOGETHER).map((start) => /* @__PURE__ */ a(Part, {
		pods: pods.slice(start, start + TOGETHER),
		usage,
		show
	}, start));
}
var isSame = (some, others) => some.length === others.length && some.every(({ object, mark }, i) => object === others[i]?.object && mark === others[i].mark);
/** Some pods. While they are out of view, changes of them wait until the others are shown. */
var Part = class extends x$1 {
	list = M();
	isInView = true;
	timer;
	shouldComponentUpdate({ pods, usage }) {
		if (usage === this.props.usage && isSame(pods, this.props.pods)) return false;
		if (!this.isInView) this.timer ??= setTimeout(this.draw, LATER_MILLIS);
		return this.isInView;
	}
	componentDidMount() {
		this.list.current?.addEventListener("contentvisibilityautostatechange", this.moved);
	}
	componentWillUnmount() {
		clearTimeout(this.timer);
	}
	draw = () => {
		clearTimeout(this.timer);
		this.timer = void 0;
		this.forceUpdate();
	};
	moved = (event) => {
		this.isInView = !event.skipped;
		if (this.isInView && this.timer !== void 0) this.draw();
	};
	render({ pods, usage, show }) {
		return /* @__PURE__ */ a(Names, {
			class: "pods",
			size: pods.length,
			place: this.list,
			children: pods.map((pod, position) => /* @__PURE__ */ a("li", { children: [
				/* @__PURE__ */ a(Name, {
					marked: pod,
					show,
					position
				}),
				" ",
				status(pod.object),
				" ",
				/* @__PURE__ */ a(Difference, { marked: pod }),
				" ",
				/* @__PURE__ */ a("span", {
					class: "usage",
					children: usageText(usage.get(title(pod.object)), pod.object)
				})
			] }, pod.object.metadata.uid))
		});
	}
};
// src/endpoints.ts
/** The label that names an EndpointSlice's Service. */
var SERVICE_NAME = "kubernetes.io/service-name";
/** The slices of each Service, by its namespace and name. */
function byService(slices) {
	return Map.groupBy(slices, ({ object }) => `${object.metadata.namespace}/${object.metadata.labels?.[SERVICE_NAME]}`);
}
/**
* The endpoints of a Service, sorted by name. A pod with several addresses is one endpoint.
*
* @param slices those of the Service. While the past is shown, those that exist only now do not count
*/
function endpoints(service, slices) {
	const all = /* @__PURE__ */ new Map();
	const isNew = (marked) => marked.mark === "not there yet";
	for (const slice of slices.filter((one) => isNew(one) === isNew(service))) for (const { addresses, conditions, targetRef } of slice.object.endpoints ?? []) {
		const address = addresses[0] ?? "";
		const id = targetRef?.uid ?? address;
		all.set(id, {
			name: targetRef?.name ?? address,
			id,
			ready: conditions?.ready ?? true
		});
	}
	return [...all.values()].sort((a, b) => a.name.localeCompare(b.name));
}
/** Where clients in the cluster reach a Service. */
function address({ spec = {} }) {
	const ports = (spec.ports ?? []).map(({ port, protocol }) => `${port}/${protocol ?? "TCP"}`).join(", ");
	return [spec.externalName ?? spec.clusterIP ?? "", ports].filter((part) => part !== "").join(" ");
}
// src/services.tsx
/** The Services with the pods that they lead to. */
function Services({ services, slices, pods, show }) {
	const slicesOf = byService(slices);
	const podOf = new Map(pods.map((pod) => [pod.object.metadata.uid, pod]));
	const list = (some) => /* @__PURE__ */ a(Names, {
		class: "endpoints",
		children: some.map(({ name, id }, position) => {
			const pod = podOf.get(id);
			return /* @__PURE__ */ a("li", { children: pod ? /* @__PURE__ */ a(Name, {
				marked: pod,
				show,
				text: name,
				position
			}) : name }, id);
		})
	});
	return /* @__PURE__ */ a("section", {
		"aria-labelledby": "services",
		children: [/* @__PURE__ */ a("h2", {
			id: "services",
			children: "Services"
		}), /* @__PURE__ */ a("table", { children: [/* @__PURE__ */ a("thead", { children: /* @__PURE__ */ a("tr", { children: [
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "Name"
			}),
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "Address"
			}),
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "Ready"
			}),
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "Not ready"
			})
		] }) }), /* @__PURE__ */ a("tbody", { children: services.map((service) => {
			const all = endpoints(service, slicesOf.get(title(service.object)) ?? []);
			return /* @__PURE__ */ a("tr", { children: [
				/* @__PURE__ */ a("td", { children: [
					/* @__PURE__ */ a(Name, {
						marked: service,
						show
					}),
					" ",
					/* @__PURE__ */ a(Difference, { marked: service })
				] }),
				/* @__PURE__ */ a("td", { children: address(service.object) }),
				/* @__PURE__ */ a("td", { children: list(all.filter(({ ready }) => ready)) }),
				/* @__PURE__ */ a("td", { children: list(all.filter(({ ready }) => !ready)) })
			] }, service.object.metadata.uid);
		}) })] })]
	});
}
// src/slider.tsx
var SECOND = 1e3;
var MINUTE = 60 * SECOND;
/** How long the slider must rest before the history is read. */
var REST_MILLIS = 200;
/** How much of the history is played in a second. */
var SPEEDS = {
	"10 s": 10,
	"1 min": 60,
	"10 min": 600
};
/** Selects a second of the cluster's history, or the present. */
function TimeSlider({ api, moment, choose, isShown }) {
	const [begins, setBegins] = s(0);
	const [now, setNow] = s(Date.now());
	const [problem, setProblem] = s("");
	const [position, setPosition] = s(null);
	const timer = _(void 0);
	y(() => {
		const end = new AbortController();
		const read = async () => {
			for await (const extent of api.stream("/troupe/extent", end.signal)) setBegins(Math.ceil(Date.parse(extent.begins) / SECOND) * SECOND);
		};
		read().catch((failure) => {
			if (end.signal.aborted) return;
			const forbidden = failure instanceof Refusal && failure.code === 403;
			setProblem(forbidden ? "Your roles do not allow to read the history." : failure.message);
		});
		const clock = setInterval(() => setNow(Date.now()), MINUTE);
		return () => {
			end.abort();
			clearInterval(clock);
			clearTimeout(timer.current);
		};
	}, [api]);
	const go = (millis) => {
		setPosition(millis);
		clearTimeout(timer.current);
		timer.current = setTimeout(() => choose(millis === null ? null : new Date(millis)), REST_MILLIS);
	};
	const play = usePlay(position, isShown, go);
	if (begins === 0) return /* @__PURE__ */ a("p", {
		class: "time",
		children: problem
	});
	const end = Math.max(now, begins, position ?? 0);
	const text = position === null ? "now" : new Date(position).toLocaleString();
	const step = (seconds) => go(Math.min(Math.max((position ?? Date.now()) + seconds * SECOND, begins), Date.now()));
	return /* @__PURE__ */ a("fieldset", {
		class: "time",
		children: [
			/* @__PURE__ */ a("legend", { children: "Time" }),
			/* @__PURE__ */ a("input", {
				type: "range",
				"aria-label": "Moment in the history",
				"aria-valuetext": text,
				min: begins,
				max: end,
				step: SECOND,
				value: position ?? end,
				onInput: (event) => go(Number(event.currentTarget.value))
			}),
			/* @__PURE__ */ a("button", {
				type: "button",
				onClick: () => step(-10),
				children: "10 s back"
			}),
			/* @__PURE__ */ a(Action, {
				act: () => step(10),
				can: position !== null,
				children: "10 s forward"
			}),
			/* @__PURE__ */ a(Action, {
				act: play.toggle,
				can: position !== null,
				isOn: play.isOn,
				children: "Play"
			}),
			/* @__PURE__ */ a("label", { children: [
				"at",
				" ",
				/* @__PURE__ */ a("select", {
					value: play.speed,
					onChange: (event) => play.setSpeed(Number(event.currentTarget.value)),
					children: Object.entries(SPEEDS).map(([text, seconds]) => /* @__PURE__ */ a("option", {
						value: seconds,
						children: text
					}, text))
				}),
				" ",
				"a second"
			] }),
			/* @__PURE__ */ a(Action, {
				act: () => go(null),
				can: position !== null || moment !== null,
				children: "Now"
			}),
			/* @__PURE__ */ a("output", { children: text })
		]
	});
}
/** Goes forward every second until the present. Waits until each moment is shown. */
function usePlay(position, isShown, go) {
	const [isOn, setOn] = s(false);
	const [speed, setSpeed] = s(SPEEDS["10 s"]);
	const move = _(go);
	move.current = go;
	y(() => {
		if (position === null) setOn(false);
		if (!isOn || !isShown || position === null) return;
		const timer = setTimeout(() => {
			const next = position + speed * SECOND;
			move.current(next < Date.now() ? next : null);
		}, SECOND);
		return () => clearTimeout(timer);
	}, [
		isOn,
		isShown,
		position,
		speed
	]);
	return {
		isOn,
		speed,
		setSpeed,
		toggle: () => setOn(!isOn)
	};
}
// src/cluster.tsx
var MOST_EVENTS = 100;
/** The cluster now, or at a moment of its history. */
function Cluster({ api, user, leave }) {
	const [namespace, setNamespace] = s("");
	const [moment, setMoment] = s(null);
	const [shown, setShown] = s(null);
	const drafts = useDrafts();
	const live = useLive(api, namespace);
	const past = usePast(api, moment, namespace);
	const load = useUsage(api, namespace, moment === null);
	const objects = A(() => {
		if (moment === null || past.objects === null) return unmarked(live.objects);
		return compare(past.objects.filter((object) => namespace === "" || (object.metadata.namespace ?? namespace) === namespace), live.objects);
	}, [
		live.objects,
		past.objects,
		moment,
		namespace
	]);
	const problems = [.../* @__PURE__ */ new Set([...live.problems, load.problem])].filter((problem) => problem !== "");
	const ofKind = (kind) => objects.filter(({ object }) => object.kind === kind);
	return /* @__PURE__ */ a($, { children: [
		/* @__PURE__ */ a("header", { children: [
			/* @__PURE__ */ a("h1", { children: "Troupe" }),
			/* @__PURE__ */ a(NamespaceChoice, {
				namespace,
				choose: setNamespace
			}),
			/* @__PURE__ */ a("nav", {
				"aria-label": "Parts of the page",
				children: [
					/* @__PURE__ */ a("a", {
						href: "#nodes",
						children: "Nodes"
					}),
					" ",
					/* @__PURE__ */ a("a", {
						href: "#workloads",
						children: "Workloads"
					}),
					" ",
					/* @__PURE__ */ a("a", {
						href: "#services",
						children: "Services"
					}),
					" ",
					/* @__PURE__ */ a("a", {
						href: "#events",
						children: moment === null ? "Events" : "Changes"
					})
				]
			}),
			/* @__PURE__ */ a("span", {
				class: "user",
				children: user
			}),
			/* @__PURE__ */ a("button", {
				type: "button",
				onClick: leave,
				children: "Log out"
			}),
			/* @__PURE__ */ a(TimeSlider, {
				api,
				moment,
				choose: setMoment,
				isShown: past.at === moment
			})
		] }),
		/* @__PURE__ */ a("main", { children: [
			/* @__PURE__ */ a("p", {
				role: "status",
				children: past.problem || (moment !== null && past.objects === null ? "Reading the history…" : "")
			}),
			/* @__PURE__ */ a("div", {
				role: "status",
				class: "problem",
				children: problems.map((problem) => /* @__PURE__ */ a("p", { children: problem }, problem))
			}),
			/* @__PURE__ */ a(Nodes, {
				nodes: ofKind("Node"),
				pods: ofKind("Pod"),
				usage: load.usage,
				show: setShown
			}),
			/* @__PURE__ */ a(Workloads, {
				workloads: objects.filter(isWorkload),
				show: setShown
			}),
			/* @__PURE__ */ a(Services, {
				services: ofKind("Service"),
				slices: ofKind("EndpointSlice"),
				pods: ofKind("Pod"),
				show: setShown
			}),
			moment === null ? /* @__PURE__ */ a(Events, { events: live.events }) : /* @__PURE__ */ a(Changes, { changes: past.changes })
		] }),
		shown && /* @__PURE__ */ a(Details, {
			api,
			object: shown,
			live: moment === null,
			drafts,
			close: () => setShown(null)
		})
	] });
}
/** What the user has typed and not saved. The browser asks before the page is left with it. */
function useDrafts() {
	const [drafts] = s(() => /* @__PURE__ */ new Map());
	y(() => {
		const ask = (event) => {
			if (drafts.size > 0) event.preventDefault();
		};
		window.addEventListener("beforeunload", ask);
		return () => window.removeEventListener("beforeunload", ask);
	}, [drafts]);
	return drafts;
}
function NamespaceChoice({ namespace, choose }) {
	return /* @__PURE__ */ a("label", { children: [
		"Namespace",
		" ",
		/* @__PURE__ */ a("input", {
			type: "search",
			placeholder: "all",
			value: namespace,
			onChange: (event) => choose(event.currentTarget.value.trim()),
			spellcheck: false
		})
	] });
}
function Nodes({ nodes, pods, usage, show }) {
	const placed = byNode(pods);
	const known = new Set(nodes.map(({ object }) => object.metadata.name));
	const others = [...placed.keys()].filter((name) => !known.has(name)).sort();
	return /* @__PURE__ */ a("section", {
		class: "nodes",
		"aria-labelledby": "nodes",
		children: [
			/* @__PURE__ */ a("h2", {
				id: "nodes",
				children: "Nodes"
			}),
			/* @__PURE__ */ a(KeysHint, {}),
			nodes.map((node) => /* @__PURE__ */ a("article", { children: [
				/* @__PURE__ */ a("h3", { children: [
					/* @__PURE__ */ a(Name, {
						marked: node,
						show
					}),
					" ",
					status(node.object),
					" ",
					/* @__PURE__ */ a(Difference, { marked: node })
				] }),
				/* @__PURE__ */ a("p", {
					class: "usage",
					children: usageText(usage.get(title(node.object)), node.object)
				}),
				/* @__PURE__ */ a(Pods, {
					pods: placed.get(node.object.metadata.name) ?? [],
					usage,
					show
				})
			] }, node.object.metadata.uid)),
			others.map((name) => /* @__PURE__ */ a("article", { children: [/* @__PURE__ */ a("h3", { children: name === "" ? "Without a node" : name }), /* @__PURE__ */ a(Pods, {
				pods: placed.get(name) ?? [],
				usage,
				show
			})] }, name))
		]
	});
}
function Workloads({ workloads, show }) {
	return /* @__PURE__ */ a("section", {
		"aria-labelledby": "workloads",
		children: [/* @__PURE__ */ a("h2", {
			id: "workloads",
			children: "Workloads"
		}), /* @__PURE__ */ a("table", { children: [/* @__PURE__ */ a("thead", { children: /* @__PURE__ */ a("tr", { children: [
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "Name"
			}),
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "Kind"
			}),
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "Status"
			})
		] }) }), /* @__PURE__ */ a("tbody", { children: workloads.map((workload) => /* @__PURE__ */ a("tr", { children: [
			/* @__PURE__ */ a("td", { children: /* @__PURE__ */ a(Name, {
				marked: workload,
				show
			}) }),
			/* @__PURE__ */ a("td", { children: workload.object.kind }),
			/* @__PURE__ */ a("td", { children: [
				status(workload.object),
				" ",
				/* @__PURE__ */ a(Difference, { marked: workload })
			] })
		] }, workload.object.metadata.uid)) })] })]
	});
}
var time = (text) => text === "" ? "" : new Date(text).toLocaleTimeString();
function Events({ events }) {
	const newest = events.toSorted((a, b) => eventTime(b).localeCompare(eventTime(a))).slice(0, MOST_EVENTS);
	return /* @__PURE__ */ a("section", {
		"aria-labelledby": "events",
		children: [/* @__PURE__ */ a("h2", {
			id: "events",
			children: "Events"
		}), /* @__PURE__ */ a("table", { children: [/* @__PURE__ */ a("thead", { children: /* @__PURE__ */ a("tr", { children: [
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "Time"
			}),
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "Object"
			}),
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "Reason"
			}),
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "Message"
			})
		] }) }), /* @__PURE__ */ a("tbody", { children: newest.map((event) => /* @__PURE__ */ a("tr", {
			class: event.type === "Warning" ? "warning" : "",
			children: [
				/* @__PURE__ */ a("td", { children: time(eventTime(event)) }),
				/* @__PURE__ */ a("td", { children: `${event.involvedObject?.kind ?? ""} ${event.involvedObject?.name ?? ""}` }),
				/* @__PURE__ */ a("td", {
					class: "word",
					children: event.reason
				}),
				/* @__PURE__ */ a("td", { children: event.message })
			]
		}, event.metadata.uid)) })] })]
	});
}
function Changes({ changes }) {
	return /* @__PURE__ */ a("section", {
		"aria-labelledby": "events",
		children: [/* @__PURE__ */ a("h2", {
			id: "events",
			children: "Changes in the minute before"
		}), /* @__PURE__ */ a("table", { children: [/* @__PURE__ */ a("thead", { children: /* @__PURE__ */ a("tr", { children: [
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "Time"
			}),
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "User"
			}),
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "Object"
			}),
			/* @__PURE__ */ a("th", {
				scope: "col",
				children: "What"
			})
		] }) }), /* @__PURE__ */ a("tbody", { children: changes.map((change) => /* @__PURE__ */ a("tr", { children: [
			/* @__PURE__ */ a("td", { children: time(change.at) }),
			/* @__PURE__ */ a("td", { children: change.user }),
			/* @__PURE__ */ a("td", { children: [
				change.resource,
				change.namespace,
				change.name
			].filter((part) => part !== "").join("/") }),
			/* @__PURE__ */ a("td", { children: change.facts.join("; ") })
		] }, change.revision)) })] })]
	});
}
// src/main.tsx
/** Asks for a token, unless the browser shows a client certificate. */
function Page() {
	const [api, setApi] = s(null);
	const [user, setUser] = s("");
	const [problem, setProblem] = s("");
	const logIn = async (token, silent) => {
		const candidate = new Api(token);
		try {
			const name = await candidate.user();
			if (name === "system:anonymous") throw new Refusal(401, "Unauthorized");
			setUser(name);
			setApi(candidate);
			setProblem("");
		} catch (failure) {
			if (silent) return;
			const unknown = failure instanceof Refusal && (failure.code === 401 || failure.code === 403);
			setProblem(unknown ? "The cluster does not accept this token." : `Cannot log in: ${failure.message}`);
		}
	};
	y(() => void logIn("", true), []);
	if (api !== null) return /* @__PURE__ */ a(Cluster, {
		api,
		user,
		leave: () => setApi(null)
	});
	const submit = (event) => {
		event.preventDefault();
		const token = new FormData(event.currentTarget).get("token");
		logIn(String(token).trim(), false);
	};
	return /* @__PURE__ */ a("main", {
		class: "login",
		children: [
			/* @__PURE__ */ a("h1", { children: "Troupe" }),
			/* @__PURE__ */ a("form", {
				onSubmit: submit,
				children: [
					/* @__PURE__ */ a("label", {
						for: "token",
						children: "Token"
					}),
					/* @__PURE__ */ a("input", {
						id: "token",
						name: "token",
						type: "password",
						required: true,
						autocomplete: "off"
					}),
					/* @__PURE__ */ a("button", {
						type: "submit",
						children: "Log in"
					})
				]
			}),
			/* @__PURE__ */ a("p", {
				role: "alert",
				children: problem
			}),
			/* @__PURE__ */ a("p", { children: [/* @__PURE__ */ a("code", { children: "kubectl create token NAME" }), " prints a token of a service account. A browser with a client certificate needs none."] })
		]
	});
}
var place = document.getElementById("page");
if (place !== null) J(/* @__PURE__ */ a(Page, {}), place);
export { message as t };
